#!/bin/sh
# Process 1 of the guest. /dev/vdb is the file system of the node, and /dev/vdc a spare disk for images.
export PATH=/bin
mount -t proc proc /proc
mount -t sysfs sys /sys
mount -t devtmpfs dev /dev
mkdir -p /dev/pts /dev/shm
mount -t devpts pts /dev/pts
mount -t tmpfs -o size=100% shm /dev/shm
mount -t tmpfs run /run
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount -t ext4 /dev/vdb /var
mkdir -p /var/lib/containerd /var/lib/kubelet /var/log
mount --make-rshared /

hostname guest
ip link set lo up
ip link set eth0 up
ip addr add 10.0.2.15/24 dev eth0
echo '127.0.0.1 localhost guest' >/etc/hosts
: >/etc/resolv.conf
echo 'root:x:0:0::/:/bin/sh' >/etc/passwd
echo 00000000000000000000000000000001 >/etc/machine-id

# Pods use hostNetwork. This file only makes the runtime report that its network is ready.
echo '{"cniVersion": "0.3.1", "name": "none", "plugins": [{"type": "loopback"}]}' >/etc/cni/net.d/none.conflist
cat >/etc/containerd/config.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "example.test/busybox:1"
disable_apparmor = true
stream_server_address = "127.0.0.1"
[timeouts]
"io.containerd.timeout.task.state" = "60s"
"io.containerd.timeout.shim.cleanup" = "60s"
END
cat >/start-containerd <<'END'
GOGC=300 containerd >/containerd.log 2>&1 &
echo $! >/containerd.pid
until ctr -n k8s.io images import /image.tar; do sleep 1; done
END
sh /start-containerd

# A shell on the second serial port runs the commands of the tests.
exec 3<>/dev/ttyS1
stty raw -echo <&3
echo GUEST-READY
while :; do sh /dev/ttyS1 >&3 2>&3; done

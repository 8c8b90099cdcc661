#!/usr/bin/env bash
# build_guest.sh KUBELET FOLDER: writes the kernel, the initrd and the root disk of the guest into FOLDER.
# It needs Debian 12 on amd64 with cpio and e2fsprogs. Some Debian packages are unpacked into build/, once.
set -euo pipefail

here=$(dirname -- "$(readlink -f -- "$0")")
kubelet=$(readlink -f -- "$1")
parts=$here/../../build/guest-packages
mkdir -p -- "$2" "$parts"
cd -- "$2"
PATH=$PATH:/usr/sbin

exec 9>"$parts/lock"
flock 9
packages="busybox-static containerd runc coreutils procps libproc2-0"
packages+=" systemd libsystemd-shared libapparmor1 libip4tc2 libkmod2 libssl3"
if ! grep -qsxF -- "$packages" "$parts/.ready"; then
    rm -rf -- "$parts/boot"
    kernel=$(apt-cache depends linux-image-cloud-amd64 | awk '/Depends/ {print $2; exit}')
    [[ $kernel ]] || { echo "build_guest.sh: apt knows no linux-image-cloud-amd64: run apt-get update" >&2; exit 2; }
    read -ra names <<<"$packages"
    apt-get download -qq "$kernel" "${names[@]}"
    for package in ./*.deb; do dpkg-deb --extract "$package" "$parts" && rm -- "$package"; done
    echo "$packages" >"$parts/.ready"
fi
cp -- "$parts"/boot/vmlinuz-* vmlinuz
cp -- "$parts/bin/busybox" busybox

with_busybox() {
    mkdir -p -- "$1"/{bin,dev,proc,sys,tmp,etc}
    cp busybox "$1/bin"
    for name in $(./busybox --list); do [[ -e $1/bin/$name ]] || ln -s busybox "$1/bin/$name"; done
}

with_busybox initrd
modules="virtio_ring virtio virtio_pci_legacy_dev virtio_pci_modern_dev virtio_pci virtio_blk failover net_failover virtio_net overlay"
for module in $modules; do find "$parts" -name "$module.ko" -exec cp {} initrd \; ; done
cat >initrd/init <<END
#!/bin/sh
mount -t devtmpfs dev /dev
for module in $modules; do insmod /\$module.ko; done
mkdir /new && mount -t ext4 /dev/vda /new && exec switch_root /new /init
END
chmod +x initrd/init
(cd initrd && find . | cpio --create --format=newc --quiet) >initrd.cpio

with_busybox root
mkdir -p root/{run,var,etc/cni/net.d,etc/containerd}
cp -- "$kubelet" "$parts"/usr/bin/{containerd,containerd-shim-runc-v2,ctr} "$parts/usr/sbin/runc" root/bin
{ ldd root/bin/{kubelet,containerd,runc} || :; } | grep -o '/lib[^ ]*' | sort -u | xargs -I{} cp --parents -L {} root
install -- "$here/guest_init.sh" root/init

# The programs that podlaw advises running on a node. Those of busybox lack some of their options.
libraries=x86_64-linux-gnu
mkdir -p root/usr/bin
cp -- "$parts"/bin/{df,ps} "$parts"/usr/bin/{du,systemd-cgtop} root/usr/bin
LD_LIBRARY_PATH=$parts/lib/$libraries:$parts/usr/lib/$libraries:$parts/usr/lib/$libraries/systemd ldd root/usr/bin/* |
    sed -n 's/.* => \(.*\) (0x.*/\1/p' | sort -u | xargs -I{} cp -L {} "root/lib/$libraries"

# One image serves as the pause image and as every workload.
with_busybox layer
mkdir image
tar -C layer -cf image/layer.tar .
cat >image/config.json <<END
{"architecture": "amd64", "os": "linux", "config": {"Env": ["PATH=/bin"], "Cmd": ["sleep", "1000000"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum <image/layer.tar | cut -d' ' -f1)"]}}
END
echo '[{"Config": "config.json", "RepoTags": ["example.test/busybox:1"], "Layers": ["layer.tar"]}]' >image/manifest.json
tar -C image -cf root/image.tar config.json manifest.json layer.tar

mke2fs -q -t ext4 -d root root.img 400M >/dev/null
mke2fs -q -t ext4 -m0 node.img 1G >/dev/null
mke2fs -q -t ext4 -m0 images.img 300M >/dev/null
rm -r initrd root layer image

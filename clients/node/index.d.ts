import type { ProtoGrpcType } from './build/types/policy'

export type { PolicyServiceClient } from './build/types/podlaw/v1/PolicyService'
export type { EvaluateRequest } from './build/types/podlaw/v1/EvaluateRequest'
export type { EvaluateResponse__Output as EvaluateResponse } from './build/types/podlaw/v1/EvaluateResponse'
export type { NodeState } from './build/types/podlaw/v1/NodeState'
export type { PodOnNode__Output as PodOnNode } from './build/types/podlaw/v1/PodOnNode'
export type { Finding__Output as Finding } from './build/types/podlaw/v1/Finding'

/** The client. In its answers, enums and 64-bit numbers are strings. */
export declare const PolicyService: ProtoGrpcType['podlaw']['v1']['PolicyService']
/** The recommended deadline and retries, for the channel option `grpc.service_config`. */
export declare const serviceConfig: string

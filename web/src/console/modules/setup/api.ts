import { get, postAnonymously } from '@/api/client'
import type { components, operations } from '@/api/schema'

type SetupState = operations['getSetup']['responses'][200]['content']['application/json']
type NewAdministrator = operations['createFirstAdministrator']['requestBody']['content']['application/json']

export const getSetup = (signal?: AbortSignal) => get<SetupState>('/setup', undefined, signal)
export const createAdministrator = (body: NewAdministrator) => postAnonymously<components['schemas']['Account']>('/setup/administrator', body)

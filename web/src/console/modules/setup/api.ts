import { get, post } from '@/api/client'
import type { Body } from '@/api/contract'

export const getSetup = (signal?: AbortSignal) => get('/setup', { signal })
export const createAdministrator = (body: Body<'/setup/administrator'>) => post('/setup/administrator', { body, anonymous: true })

// The stored request of a sale on board, one for each departure.
import { findRequest } from '../counter/storedRequests'
import { useDurableRequest } from '../counter/useDurableRequest'
import { driverApi, type Sale } from './api'

// The passenger has paid and is on board, however long the signal stays away. The server keeps a key for a day.
const keptMs = 12 * 3_600_000
const requestName = (id: string) => `on-board/${id}`

export const hasUnfinishedSale = (id: string): boolean => findRequest(requestName(id), keptMs) !== undefined

export const useSaleRequest = (id: string) => useDurableRequest(requestName(id), (sale: Sale, key) => driverApi.sell(id, sale, key), { keptMs })

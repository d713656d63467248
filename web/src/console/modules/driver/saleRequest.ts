// The stored request of a sale on board, one for each departure.
import { findRequest, storedRequestNames } from '../counter/storedRequests'
import { useDurableRequest } from '../counter/useDurableRequest'
import { driverApi, type Sale } from './api'

// The passenger has paid and is on board, however long the signal stays away. The server keeps a key for a day.
const keptMs = 12 * 3_600_000
const requestName = (id: string) => `on-board/${id}`

// The departure id of a sale that is still to be settled. An import may have replaced that id, so it is not looked for under the page's own.
export const unfinishedSale = (): string | undefined =>
  storedRequestNames(requestName('')).find((name) => findRequest(name, keptMs))?.slice(requestName('').length)

export const useSaleRequest = (id: string) => useDurableRequest(requestName(id), (sale: Sale, key) => driverApi.sell(id, sale, key), { keptMs })

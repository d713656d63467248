import { ed25519 } from '@noble/curves/ed25519.js'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleBoarding } from '@/test-samples'
import { gateApi } from './api'
import { toBase64url } from './base64url'
import GatePage from './GatePage.vue'
import { gateStorage, type BoardingList, type StoredScan } from './gateStorage'
import { useOfflineStore } from './offlineStore'
import { cleanBarcode } from './scannedText'

const secret = new Uint8Array(32).fill(7)
const departsAt = Date.parse('2026-12-31T08:00:00+08:00')
const hour = 3_600_000
const orderId = '0'.repeat(32)

// The CP1 barcode of the nth ticket of an order, for a service on 31 December.
function barcode(n: number, { service = 24, key = secret } = {}) {
  const content = new Uint8Array([...new Uint8Array(30), 2, 71, 49, 1, 65, 1, 66, 1, 50, 1, 50, 1, 57])
  const view = new DataView(content.buffer)
  view.setUint8(16, n - 1)
  view.setUint32(17, service, true)
  view.setInt32(21, Date.parse('2026-12-31') / 86_400_000, true)
  view.setUint32(25, departsAt / 60_000, true)
  return `CP1${toBase64url(new Uint8Array([...content, ...ed25519.sign(content, key)]))}`
}

const passId = `${'0'.repeat(31)}7`
const passContent = new Uint8Array([...new Uint8Array(8), 7, ...new Uint8Array(7), 255])
const passBarcode = `CP1${toBase64url(new Uint8Array([...passContent, ...ed25519.sign(passContent, secret)]))}`

const ticket = (n: number, changes: Parameters<typeof sampleBoarding>[1] = {}) => sampleBoarding(n, { ticket_id: `${orderId}-${n}`, ...changes })
const list: BoardingList = {
  departure: { id: '24-20261231', service: 'G101', from: ticket(1).from!, to: ticket(1).to!, departsAt: '2026-12-31T08:00:00+08:00', closesAt: departsAt + 11 * hour },
  tickets: [ticket(1), ticket(2, { checked_in: true })],
  keys: [{ algorithm: 'Ed25519', format: 'CP1', public_key: toBase64url(ed25519.getPublicKey(secret)) }],
  downloadedAt: '2026-12-30T22:00:00.000Z',
  clockOffsetMs: 0,
}
const refusal = (code: string, status = 409, field?: string) => new ApiError({ code, status, text: undefined, field })
const noNetwork = new ApiError(networkProblem)

let stored: Map<string, StoredScan>

beforeEach(async () => {
  await signInWith('checkIn')
  vi.useFakeTimers({ now: departsAt - hour })
  stored = new Map()
  vi.spyOn(gateStorage, 'scans').mockImplementation(async () => [...stored.values()])
  vi.spyOn(gateStorage, 'saveScan').mockImplementation(async (scan) => void stored.set(scan.ticket.ticket_id, scan))
  vi.spyOn(gateStorage, 'addScan').mockImplementation(async (scan) => stored.get(scan.ticket.ticket_id) ?? void stored.set(scan.ticket.ticket_id, scan))
  vi.spyOn(gateStorage, 'removeScans').mockResolvedValue()
})
afterEach(() => vi.useRealTimers())

async function opened(lists: BoardingList[] = [], address = '/gate') {
  vi.spyOn(gateStorage, 'lists').mockResolvedValue(lists)
  const checkIn = vi.spyOn(gateApi, 'checkIn').mockResolvedValue(ticket(1))
  const page = await mountPage(GatePage, address)
  const verdict = () => page.view.find('[aria-live]').text()
  return { ...page, checkIn, verdict, scan: (text: string) => page.submit({ Barcode: text }).then(verdict) }
}

it.each([
  [' CP1aB-_9\r\n', 'CP1aB-_9'],
  ['ＣＰ１ａＢ－——９', 'CP1aB-_9'],
  ['cp1Ab-_9', 'CP1aB-_9'],
  [']z0CP1aB\n-_9', 'CP1aB-_9'],
])('cleans %j', (typed, clean) => expect(cleanBarcode(typed)).toBe(clean))

describe('online', () => {
  it('shows where the passenger sits, and is ready for the next one', async () => {
    const { view, checkIn, scan } = await opened()
    expect(await scan(' CP1abc ')).toMatch(/^Valid.*Coach 02, 1A.*G101 · 31 Dec 08:00.*Beijing South → Shanghai Hongqiao.*Second class · Adult$/s)
    expect(checkIn).toHaveBeenCalledExactlyOnceWith({ barcode: 'CP1abc' }, expect.any(String))
    expect(view.find('input').element.value).toBe('')
    expect(document.activeElement).toBe(view.find('input').element)
  })

  it('names the departure that it serves, also to the server', async () => {
    const { view, checkIn, scan } = await opened([list], '/gate?departure=24-20261231')
    await scan('CP1abc')
    expect(view.text()).toContain('G101 · 31 Dec 08:00 · Beijing South → Shanghai Hongqiao')
    expect(checkIn.mock.lastCall?.[0].departure_id).toBe('24-20261231')
  })

  it('asks for the document of a reduced fare', async () => {
    const { checkIn, scan } = await opened()
    checkIn.mockResolvedValue(ticket(1, { passenger_type: 'student' }))
    expect(await scan('CP1abc')).toContain('Student: check the document')
  })

  it('uses a new key after a response, and the same after none', async () => {
    const { checkIn, scan } = await opened()
    checkIn.mockRejectedValueOnce(noNetwork).mockResolvedValueOnce(ticket(1)).mockRejectedValue(refusal('already_checked_in'))
    expect([await scan('CP1abc'), await scan('CP1abc'), await scan('CP1abc')]).toEqual([
      expect.stringMatching(/^Not checked/), expect.stringMatching(/^Valid/), expect.stringMatching(/^Not valid.*Already checked in/s),
    ])
    const [lost, repeated, next] = checkIn.mock.calls.map(([, key]) => key)
    expect([repeated === lost, next === lost]).toEqual([true, false])
  })

  it("never shows the last passenger's verdict for the next one", async () => {
    const { checkIn, scan } = await opened()
    await scan('CP1abc')
    checkIn.mockReturnValue(new Promise(() => {}))
    expect(await scan('CP1def')).toBe('Checking…')
  })

  it('lists the last twenty scans', async () => {
    const { view, scan } = await opened()
    for (let n = 1; n <= 21; ++n) await scan(`CP1${n}`)
    expect(view.findAll('li')).toHaveLength(20)
    expect(view.find('li').text()).toMatch(/^21/)
  })
})

describe('offline', () => {
  async function cutOff(address?: string) {
    const page = await opened([list], address)
    page.checkIn.mockRejectedValue(noNetwork)
    vi.mocked(api.permissions).mockRejectedValue(noNetwork)
    return page
  }

  it('admits the barcode of a moved ticket once, on the departure that it was moved to', async () => {
    const moved = ticket(7, { moved_from: [`${orderId}-5`] })
    const page = await opened([{ ...list, tickets: [moved] }], '/gate?departure=24-20261231')
    page.checkIn.mockRejectedValue(noNetwork)
    vi.mocked(api.permissions).mockRejectedValue(noNetwork)
    expect(await page.scan(barcode(5, { service: 23 }))).toMatch(/^Valid\s*Offline/)
    expect([await page.scan(barcode(5, { service: 23 })), await page.scan(barcode(7))]).toEqual(Array(2).fill(expect.stringContaining('Already checked in')))
  })

  it.each([
    ['a ticket of the list', barcode(1), /^Valid\s*Offline/],
    ['one that was checked in before the download', barcode(2), /Already checked in/],
    ['one signed with another key', barcode(1, { key: new Uint8Array(32) }), /not a ticket/],
    ['half a barcode', barcode(1).slice(0, 60), /not a ticket/],
    ['any text', '车票 https://example.org', /not a ticket/],
    ['one that the list lacks', barcode(3), /^Check ticket.*not on the list of 31 Dec.*06:00/s],
    ['one without a list', barcode(3, { service: 25 }), /^Check ticket.*list is not on this device/s],
  ])('judges %s', async (_, text, verdict) => {
    expect(await (await cutOff()).scan(text)).toMatch(verdict)
    expect(stored.size).toBe(verdict.source.includes('Offline') ? 1 : 0)
  })

  it('refuses a ticket for another departure than the one it serves', async () => {
    expect(await (await cutOff('/gate?departure=24-20261231')).scan(barcode(3, { service: 25 }))).toContain('For another departure')
  })

  it.each([-25, 12])('refuses a ticket %i hours from its departure', async (hours) => {
    vi.setSystemTime(departsAt - 30 * hour)
    const { scan } = await cutOff()
    vi.setSystemTime(departsAt + hours * hour)
    expect(await scan(barcode(1))).toContain('Not valid at this time')
  })

  it('admits nobody whose scan cannot be stored', async () => {
    const { scan } = await cutOff()
    vi.mocked(gateStorage.addScan).mockRejectedValue(new DOMException('full', 'QuotaExceededError'))
    expect(await scan(barcode(1))).toMatch(/^Not checked.*cannot save/s)
  })

  it('falls back to the list when the server is slow, and merges under the same key', async () => {
    const { checkIn, scan, verdict } = await opened([list])
    checkIn.mockReturnValueOnce(new Promise(() => {}))
    await scan(barcode(1))
    await vi.advanceTimersByTimeAsync(3000)
    expect(verdict()).toMatch(/^Valid\s*Offline/)
    await vi.advanceTimersByTimeAsync(15_000)
    expect(checkIn).toHaveBeenLastCalledWith({ barcode: barcode(1), seen_at: '2026-12-30T23:00:03.000Z' }, checkIn.mock.calls[0]?.[1])
    expect(useOfflineStore().unsent).toEqual([])
  })

  it.each([
    ['a lost response', refusal('idempotency_key_reused', 422), 0, 0],
    ['a clock that is ahead', refusal('invalid_field', 422, 'seen_at'), 0, 0],
    ['a refund', refusal('already_refunded'), 0, 1],
    ['a change that is not paid yet', refusal('change_pending'), 1, 0],
    ['an ended session', refusal('unauthenticated', 401), 1, 0],
    ['a proxy that does not know the route', refusal('unexpected_answer', 404), 1, 0],
    ['a full disk', refusal('storage_full', 507), 1, 0],
  ])('merges after %s', async (_, error, unsent, conflicts) => {
    const { checkIn, scan, press } = await cutOff()
    await scan(barcode(1))
    checkIn.mockResolvedValue(ticket(1)).mockRejectedValueOnce(error)
    await press('Upload now')
    const scans = [...stored.values()]
    expect([scans.filter((each) => each.unsent).length, scans.filter((each) => each.conflict).length]).toEqual([unsent, conflicts])
  })
})

describe('a pass, offline', () => {
  const named = (name_en: string) => ({ code: name_en.toLowerCase(), name: '名称', name_en })
  const morning = ticket(5, {
    pass_id: passId, pass_name: named('Ten trips'), arrives_at: '2026-12-31T09:00:00+08:00',
    passenger_type: 'senior', passenger_type_name: named('Senior'), proof_en: 'ID card', extras: [named('Bicycle'), named('Bag'), named('Bag')],
  })
  const evening = ticket(6, { pass_id: passId, departure_id: '25-20261231', departs_at: '2026-12-31T17:00:00+08:00' })
  const lists = [{ ...list, tickets: [ticket(1), morning] }, { ...list, departure: { ...list.departure, id: evening.departure_id }, tickets: [evening] }]

  async function cutOff(kept: BoardingList[], address?: string) {
    const page = await opened(kept, address)
    page.checkIn.mockRejectedValue(noNetwork)
    vi.mocked(api.permissions).mockRejectedValue(noNetwork)
    return page
  }

  it('admits its reservation once, shows what to check, and uploads which one it was', async () => {
    const { checkIn, scan, press } = await cutOff(lists)
    expect(await scan(passBarcode)).toMatch(/^Valid\s*Offline.*Coach 02, 5A.*Senior · Pass: Ten trips.*Bicycle · Bag × 2.*Senior: check ID card$/s)
    expect(await scan(passBarcode)).toContain('Already checked in')
    expect(await scan(barcode(5))).toContain('Already checked in')
    checkIn.mockResolvedValue(morning)
    await press('Upload now')
    expect(checkIn.mock.lastCall?.[0]).toMatchObject({ barcode: passBarcode, ticket_id: morning.ticket_id })
  })

  it('admits the next ride while the first is not uploaded', async () => {
    const { scan } = await cutOff(lists)
    await scan(passBarcode)
    vi.setSystemTime(departsAt + 2 * hour)
    expect(await scan(passBarcode)).toMatch(/^Valid.*Coach 02, 6A/s)
  })

  it.each([
    ['no reservation', [list], '/gate', /^Not valid.*no seat reserved on this departure.*list of 31 Dec/s],
    ['one on another departure', [list, lists[1]!], '/gate?departure=24-20261231', /^Not valid.*no seat reserved/s],
    ["no list of the gate's departure", [list], '/gate?departure=25-20261231', /^Not checked/],
  ])('admits nobody with %s', async (_, kept, address, verdict) => {
    vi.spyOn(api, 'departure').mockRejectedValue(noNetwork)
    expect(await (await cutOff(kept, address)).scan(passBarcode)).toMatch(verdict)
    expect(stored.size).toBe(0)
  })
})

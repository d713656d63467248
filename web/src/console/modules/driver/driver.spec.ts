import { flushPromises } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ApiError, networkProblem } from '@/api/problem'
import type { Order } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleBoarding } from '@/test-samples'
import { storeRequest } from '../counter/storedRequests'
import { gateApi, type DriverDeparture } from '../gate/api'
import CameraScanner from '../gate/CameraScanner.vue'
import { gateStorage, type BoardingList, type StoredScan } from '../gate/gateStorage'
import { useOfflineStore } from '../gate/offlineStore'
import * as signature from '../gate/ticketSignature'
import { driverApi } from './api'
import DriverPage from './DriverPage.vue'
import ScanDialog from './ScanDialog.vue'

const at = (time: string) => `2026-12-31T${time}:00+08:00`
const stop = (name: string, time: string) => ({ station: { code: name, name, name_en: name }, scheduled_at: at(time), expected_at: at(time), served: true, boards: true, alights: true })
const run: DriverDeparture = {
  departure_id: '24-20261231', service: 'C1', closes_at: at('16:00'), classes: [], passenger_types: [], voidable_sales: [], displaced: [], refunds_due: [],
  stops: [stop('Lisboa', '08:00'), stop('Coimbra', '09:00'), stop('Porto', '10:00')],
  passengers: [
    { ticket: sampleBoarding(1, { checked_in: true }), name: 'José Núñez', reference: 'KKKK-MMMM', from: 0, to: 1, no_show: false },
    { ticket: sampleBoarding(2, { passenger_type: 'student' }), name: '<b>Ana</b>', reference: 'PPPP-QQQQ', from: 1, to: 2, no_show: false },
  ],
}
const refusal = (code: string, status = 409) => new ApiError({ ...networkProblem, code, status })
const marked = { order_id: 'abc' }

let lists: BoardingList[]
let scans: Map<string, StoredScan>

beforeEach(async () => {
  await signInWith('markBoarding', 'sellOnBoard')
  vi.useFakeTimers({ now: Date.parse(at('09:10')) })
  lists = []
  scans = new Map()
  vi.spyOn(gateStorage, 'lists').mockImplementation(async () => [...lists])
  vi.spyOn(gateStorage, 'saveList').mockImplementation(async (list) => void (lists = [list]))
  vi.spyOn(gateStorage, 'removeList').mockImplementation(async () => void (lists = []))
  vi.spyOn(gateStorage, 'scans').mockImplementation(async () => [...scans.values()])
  vi.spyOn(gateStorage, 'updateScan').mockImplementation(async (id, change) => scans.set(id, structuredClone(change(scans.get(id)))).get(id)!)
  vi.spyOn(gateStorage, 'removeScans').mockResolvedValue()
  vi.spyOn(gateApi, 'ticketKeys').mockResolvedValue({ keys: [] })
})
afterEach(() => vi.useRealTimers())

async function opened(changes: Partial<DriverDeparture> = {}) {
  const download = vi.spyOn(gateApi, 'driverDeparture').mockResolvedValue({ ...run, ...changes })
  const mark = vi.spyOn(gateApi, 'mark').mockResolvedValue(marked)
  const page = await mountPage(DriverPage, `/driver?departure=${run.departure_id}`)
  const state = () => page.view.get('[data-boarding]').attributes('data-boarding')
  return { ...page, download, mark, state, sent: () => mark.mock.calls.map(([{ action }]) => action) }
}

it('starts at the nearest stop, and finds anybody by name or reference', async () => {
  const { view } = await opened()
  expect(view.text()).toMatch(/Getting on: 0 of 1.*<b>Ana<\/b>.*check the document.*Getting off: 1.*José/)
  for (const typed of ['nunez jose', 'kkkkmm']) {
    await view.get('input').setValue(typed)
    expect(view.findAll('bdi').map((name) => name.text())).toEqual(['José Núñez'])
  }
})

it('offers no check-in more than a day ahead', async () => {
  const early = { ...run.passengers[1]!, ticket: sampleBoarding(2, { departs_at: '2027-01-02T09:00:00+08:00' }) }
  const { view, button } = await opened({ passengers: [early] })
  expect(view.text()).toContain('Not checked in')
  expect(button('Check in')).toBeUndefined()
})

it('shows where a shortened run ends, and who is on board for a later stop', async () => {
  const stops = run.stops.map((each, index) => ({ ...each, served: index < 2 }))
  const olga = { name: 'Olga', reference: 'RRRR-SSSS', from: stops[0]!.station, to: stops[2]!.station, checked_in: true, moved: false }
  const { view } = await opened({ stops, displaced: [olga] })
  expect(view.text()).toMatch(/Lisboa → Coimbra.*Not served on this run: Porto.*Please tell them: Olga.*RRRR-SSSS/)
})

it('boards but does not sell offline, and sends the marks in order later', async () => {
  const { view, button, press, mark, sent, state } = await opened()
  mark.mockRejectedValueOnce(new ApiError(networkProblem))
  for (const text of ['Check in', 'Undo', 'No-show']) await press(text)
  expect(state()).toBe('no_show')
  expect(view.text()).toContain('Selling and reporting a delay need a connection')
  expect(button('Sell')!.element.disabled).toBe(true)
  expect(JSON.stringify([...scans])).not.toContain('Ana')
  await useOfflineStore().merge()
  expect(sent()).toEqual(['check_in', 'check_in', 'undo_check_in', 'no_show'])
  expect(mark.mock.calls[1]).toEqual(mark.mock.calls[0])
  expect(useOfflineStore().unsent).toEqual([])
})

it('keeps an undo that is tapped while the check-in is on its way', async () => {
  const { press, mark, sent, state } = await opened()
  let answer!: (value: typeof marked) => void
  mark.mockReturnValueOnce(new Promise((resolve) => (answer = resolve)))
  await press('Check in')
  await press('Undo')
  answer(marked)
  await flushPromises()
  expect(sent()).toEqual(['check_in', 'undo_check_in'])
  expect(state()).toBe('expected')
})

it('shows a refusal, and does not undo the check-in of another device', async () => {
  const { view, press, mark, sent } = await opened()
  useOfflineStore().isOnline = false
  await press('Check in')
  await press('Undo')
  mark.mockRejectedValueOnce(refusal('already_checked_in'))
  await press('Upload now')
  expect(sent()).toEqual(['check_in'])
  expect(view.get('[data-boarding]').text()).toContain('Also scanned')
})

it('follows an undo on another device', async () => {
  const { press, state } = await opened()
  await press('Check in')
  expect(state()).toBe('checked_in')
  await vi.advanceTimersByTimeAsync(30_000)
  expect(state()).toBe('expected')
})

it('keeps the marks of another driver for that driver', async () => {
  scans.set('abc-9', { ticket: sampleBoarding(9), seenAt: at('07:00'), unsent: { driver: 'emil', marks: [{ action: 'check_in', key: 'k', at: at('07:00') }] } })
  const { sent } = await opened()
  expect(sent()).toEqual([])
  expect(useOfflineStore().unsent).toHaveLength(1)
})

it('returns to an unanswered sale after a long dead zone, and does not show a voided one as sold', async () => {
  const { view, press } = await opened()
  useSettingsStore().settings = { ...useSettingsStore().settings!, hold_seconds: 600 }
  const sell = vi.spyOn(driverApi, 'sell').mockResolvedValue({ status: 'REFUNDED', total: { amount: 900, currency: 'EUR' }, tickets: [] as Order['tickets'] } as Order)
  storeRequest(`on-board/${run.departure_id}`, { key: 'first', body: { total: 900 }, sentAt: Date.parse(at('08:00')) })
  for (const isOnline of [false, true]) {
    useOfflineStore().isOnline = isOnline
    await flushPromises()
  }
  await press('Try again')
  expect(sell.mock.calls).toEqual([[run.departure_id, { total: 900 }, 'first']])
  expect(view.find('dialog').exists()).toBe(false)
  expect(Object.keys(sessionStorage).filter((key) => key.startsWith('chepiao.'))).toEqual([])
})

it('repeats an unanswered sale under its own id after the departure has got another', async () => {
  const sell = vi.spyOn(driverApi, 'sell').mockRejectedValue(new ApiError(networkProblem))
  storeRequest('on-board/7-20261231', { key: 'first', body: { total: 900 }, sentAt: Date.parse(at('09:00')) })
  await (await opened()).press('Try again')
  expect(sell.mock.calls).toEqual([['7-20261231', { total: 900 }, 'first']])
  sessionStorage.clear()
})

it('shows the route and date with the barcode of a sale', async () => {
  await signInWith('markBoarding', 'voidOnBoardSale', 'getOnBoardBarcodes')
  vi.spyOn(driverApi, 'barcodes').mockResolvedValue([{ ticket_id: 'abc-1', svg: '<svg></svg>' }])
  const { view, press } = await opened({ voidable_sales: [{ order_id: 'abc', reference: 'KKKK-MMMM', total: { amount: 900, currency: 'EUR' } }] })
  await press('Ticket')
  expect(view.get('[data-barcode]').text()).toMatch(/Beijing South → Shanghai Hongqiao.*G101 · 31 Dec 08:00/)
})

describe('typing in the scan dialog', () => {
  const ticket_id = '0123456789abcdef0123456789abcdef-2'
  const ana = { ...run.passengers[1]!, ticket: sampleBoarding(2, { ticket_id }) }
  const companion = { ...ana, name: 'Rui', ticket: sampleBoarding(1, { ticket_id: ticket_id.replace('-2', '-1') }) }

  async function typing() {
    await signInWith('markBoarding', 'scanOnBoard')
    const scanOnBoard = vi.spyOn(gateApi, 'scanOnBoard').mockReturnValue(new Promise(() => undefined))
    const page = await opened({ passengers: [run.passengers[0]!, companion, ana] })
    await page.press('Scan')
    const dialog = page.view.getComponent(ScanDialog)
    async function enter(text: string) {
      await dialog.get('form input').setValue(text)
      await dialog.get('form').trigger('submit')
      await flushPromises()
      return dialog.findAll('[data-boarding] bdi').map((name) => name.text())
    }
    return { dialog, enter, scanOnBoard }
  }

  it('finds passengers offline by what their ticket shows, and checks them in', async () => {
    const { dialog, enter } = await typing()
    useOfflineStore().isOnline = false
    expect(await enter('pppp qqqq')).toEqual(['Rui', '<b>Ana</b>'])
    expect(await enter(ticket_id)).toEqual(['<b>Ana</b>'])
    await dialog.findAll('[data-boarding] button').at(-1)!.trigger('click')
    await flushPromises()
    expect(dialog.get('[data-boarding]').attributes('data-boarding')).toBe('checked_in')
  })

  it.each(['ZZZZZZZZ', '1', '-'])('says that nobody has %s, and still checks a barcode', async (typed) => {
    const { dialog, enter, scanOnBoard } = await typing()
    expect(await enter(typed)).toEqual([])
    expect(dialog.text()).toContain('Nobody on this list has that')
    expect(scanOnBoard).not.toHaveBeenCalled()
    await enter(`CP1${'A'.repeat(107)}`)
    expect(scanOnBoard).toHaveBeenCalledOnce()
    expect(dialog.text()).not.toContain('Nobody on this list')
  })
})

describe('a pass without a reservation', () => {
  const passes = ['p1', 'p2'].map((pass_id) => ({ pass_id }))
  const pass_boarding = { groups: [{ class: 'second', boards: [0, 1], alights: [1, 2], passes }], free: [{ class: 'second', from: 1, counts: [1] }] }

  async function scanning() {
    await signInWith('markBoarding', 'scanOnBoard', 'recordPassRide')
    vi.spyOn(gateStorage, 'saveScan').mockImplementation(async (scan) => void scans.set(scan.ticket.ticket_id, structuredClone(scan)))
    vi.spyOn(gateStorage, 'addScan').mockImplementation(async (scan) => void scans.set(scan.ticket.ticket_id, structuredClone(scan)))
    vi.spyOn(signature, 'verifyTicket').mockImplementation((passId) => ({ passId }))
    // The connection stalls.
    vi.spyOn(gateApi, 'scanOnBoard').mockReturnValue(new Promise(() => undefined))
    const page = await opened({ pass_boarding })
    await page.press('Scan')
    async function scan(barcode: string) {
      page.view.getComponent(CameraScanner).vm.$emit('scan', barcode)
      await vi.advanceTimersByTimeAsync(1000)
    }
    return { ...page, scan, record: vi.spyOn(gateApi, 'passRide') }
  }

  it('boards offline once, and only while the list has a place', async () => {
    const { view, button, press, scan, record } = await scanning()
    await scan('p1')
    await press('Porto · 1 free')
    expect(view.text()).toContain('The ride is recorded when there is a connection')
    await scan('p1')
    expect(view.text()).toContain('Already on board')
    await scan('p2')
    expect(button('Porto · Full')!.element.disabled).toBe(true)
    await scan('blocked')
    expect(view.get('[data-verdict]').attributes('data-verdict')).toBe('refuse')
    record.mockRejectedValueOnce(new ApiError(networkProblem)).mockResolvedValue({ ticket_id: 'new-1', coach: '', seat: '7' })
    for (let round = 0; round < 3; ++round) await useOfflineStore().merge()
    const request = [run.departure_id, { barcode: 'p1', from: 'Coimbra', to: 'Porto', class: 'second', seen_at: expect.any(String) }, record.mock.calls[0]![2]]
    expect(record.mock.calls).toEqual([request, request])
  })

  it('shows a conflict if the place was sold meanwhile', async () => {
    const { view, press, scan, record } = await scanning()
    await scan('p1')
    await press('Porto · 1 free')
    record.mockRejectedValue(refusal('sold_out'))
    await useOfflineStore().merge()
    await flushPromises()
    expect(view.get('[data-pass-boarding]').text()).toBe('The last place was sold meanwhile')
    expect(view.text()).toMatch(/Conflicts.*Pass without a reservation, Coimbra → Porto/)
  })

  it('keeps a refused ride above the passengers, also after a restart, until it is dismissed', async () => {
    const before = await scanning()
    await before.scan('p1')
    await before.press('Porto · 1 free')
    before.record.mockRejectedValue(refusal('unknown_pass', 404))
    await useOfflineStore().merge()
    before.view.unmount()
    const { view, press } = await opened({ pass_boarding })
    await useOfflineStore().prune()
    await vi.advanceTimersByTimeAsync(60_000)
    expect(view.text()).toMatch(/refunded or voided.*Coimbra → Porto.*Getting on/)
    expect(view.get('[role=alert]').text()).toContain('This passenger has no ticket')
    await press('Dismiss')
    await view.get('dialog form').trigger('submit')
    await flushPromises()
    expect(view.text()).not.toContain('refunded or voided')
  })
})

it.each([
  ['the run is over, also offline', new ApiError(networkProblem), '16:00'],
  ['the assignment has ended', refusal('not_assigned', 404), '09:20'],
])('deletes the names once %s', async (_, error, time) => {
  const { view, download } = await opened()
  expect(lists).toHaveLength(1)
  download.mockRejectedValue(error)
  vi.setSystemTime(at(time))
  await vi.advanceTimersByTimeAsync(30_000)
  expect(lists).toEqual([])
  expect(view.text()).not.toContain('José')
})

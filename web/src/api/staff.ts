import { get, getTextPage, post, put, remove } from './client'
import type {
  ApiClient, BlockSeats, Boarding, BoardingTicket, ClientSecret, ClosedDays, DepartureRun, Formation, Grant, Job, LettersPage, LetterStatus, LogbookCheckpoint, LogbookPage,
  NewGrant, NewSale, Order, Passengers, Payouts, Role, Roles, Sale, ServiceFailure, Waiver, WatchedAccount,
} from './types'

// What only staff may ask for.
export const staffApi = {
  run: (id: string) => get<DepartureRun>(`/admin/departures/${segment(id)}`),
  cancelRun: (id: string, moveTo: string[]) =>
    post<DepartureRun>(`/admin/departures/${segment(id)}/cancel`, { move_to: moveTo }),
  shortenRun: (id: string, from: string, to: string, moveTo: string[]) =>
    post<DepartureRun>(`/admin/departures/${segment(id)}/shorten`, { from, to, move_to: moveTo }),
  restockRun: (id: string, formation: string, moveTo: string[]) =>
    post<DepartureRun>(`/admin/departures/${segment(id)}/restock`, { formation, move_to: moveTo }),
  delayRun: (id: string, from: string, minutes: number) => post<DepartureRun>(`/admin/departures/${segment(id)}/delay`, { from, minutes }),
  setPlatform: (id: string, station: string, platform: string) =>
    post<DepartureRun>(`/admin/departures/${segment(id)}/platform`, { station, platform }),
  blockSeats: (id: string, how: 'block' | 'release', seats: BlockSeats) => post<DepartureRun>(`/admin/departures/${segment(id)}/${how}`, seats),
  switchSales: (id: string, how: 'close' | 'open') => post<DepartureRun>(`/admin/departures/${segment(id)}/${how}`, {}),
  boarding: (id: string) => get<Boarding>(`/admin/departures/${segment(id)}/boarding`),
  // A gate that serves one departure takes no tickets for others.
  checkIn: (barcode: string, key: string, departure?: string) =>
    post<BoardingTicket>('/checkins', { barcode, departure_id: departure }, key),
  formations: () => get<{ formations: Formation[] }>('/admin/formations').then(({ formations }) => formations),

  order: (id: string) => get<Order>(`/admin/orders/${segment(id)}`),
  passengers: (id: string) => get<Passengers>(`/admin/orders/${segment(id)}/passengers`),
  waiveFee: (id: string, waiver: Waiver, key: string) => post<Order>(`/admin/orders/${segment(id)}/refunds`, waiver, key),

  closedDays: (cursor?: string) => get<ClosedDays>('/admin/closed-days', { cursor }),
  closedDaysTable: (cursor?: string) => getTextPage('/admin/closed-days.csv', { cursor, limit: 366 }),
  watched: () => get<{ accounts: WatchedAccount[]; more: boolean }>('/admin/watched'),
  excuse: (id: string) => post<void>(`/admin/watched/${segment(id)}/excuse`, undefined),

  letters: (status: LetterStatus, cursor?: number, signal?: AbortSignal) =>
    get<LettersPage>('/admin/letters', { status, cursor, limit: 50 }, signal),
  driveLetter: (id: string, how: 'retry' | 'drop') => post<void>(`/admin/letters/${segment(id)}/${how}`, undefined),
  announceSale: (sale: NewSale) => post<Sale>('/admin/sales', sale),
  changeSalePace: (id: string, perMinute: number) => post<Sale>(`/admin/sales/${segment(id)}/pace`, { per_minute: perMinute }),
  endSale: (id: string) => post<Sale>(`/admin/sales/${segment(id)}/end`, undefined),
  takeCash: (id: string, key: string) => post<Order>(`/admin/orders/${segment(id)}/payments`, { method: 'counter' }, key),
  serviceFailures: () => get<{ failures: ServiceFailure[] }>('/admin/service-failures'),
  payouts: (cursor?: string) => get<Payouts>('/admin/payouts', { cursor }),
  reversals: (cursor?: string) => get<Payouts>('/admin/payouts', { reversals_cursor: cursor }),
  retryPayout: (id: string) => post<void>(`/admin/payouts/${segment(id)}/retry`, undefined),
  settlePayout: (id: string, reference: string) => post<void>(`/admin/payouts/${segment(id)}/settle`, { reference }),

  logbook: (cursor?: number) => get<LogbookPage>('/admin/logbook', { cursor, limit: 50 }),
  logbookCheckpoint: () => get<LogbookCheckpoint>('/admin/logbook/checkpoint'),
  jobs: () => get<{ jobs: Job[] }>('/admin/jobs').then(({ jobs }) => jobs),
  driveJob: (name: string, how: 'run' | 'pause' | 'resume') => post<Job>(`/admin/jobs/${segment(name)}/${how}`, undefined),

  roles: () => get<Roles>('/admin/roles'),
  putRole: (name: string, title: string, permissions: string[]) =>
    put<Role>(`/admin/roles/${segment(name)}`, { title, permissions }),
  deleteRole: (name: string) => remove(`/admin/roles/${segment(name)}`),
  grants: () => get<{ grants: Grant[] }>('/admin/grants').then(({ grants }) => grants),
  giveRole: (grant: NewGrant) => put<Grant>('/admin/grants', grant),
  takeRole: (id: number) => remove(`/admin/grants/${id}`),

  clients: () => get<{ clients: ApiClient[] }>('/admin/clients').then(({ clients }) => clients),
  putClient: (name: string, title: string) => put<ClientSecret>(`/admin/clients/${segment(name)}`, { title }),
  deleteClient: (name: string) => remove(`/admin/clients/${segment(name)}`),
}

const segment = encodeURIComponent

import { get, getBlob, getText, patch, post, put, remove, url } from './client'
import type { Query } from './contract'
import type {
  EmailWish, FactorEnrolment, Farewell, InvoiceBuyer, Journey, JourneyQuery, LetterProof, Me, NewAccount, NewChange, NewNotificationChannel, NewOrder,
  NewPassenger, NewSession, NewWaiting, NewWatchJob, Order, Payment, PaymentMethod, ProviderReturn,
} from './types'

export type OrderFile = 'tickets.pdf' | 'journey.ics' | 'invoice.pdf' | 'invoice.xml'

export const api = {
  settings: () => get('/settings'),
  stations: (q: string, signal?: AbortSignal) =>
    get('/stations', { query: { q, limit: 8 }, signal }),
  direct: (query: JourneyQuery, signal?: AbortSignal) => get('/journeys', { query, signal }),
  journeys: (query: JourneyQuery, signal?: AbortSignal): Promise<Journey[]> => api.direct(query, signal).then(({ journeys }) => journeys),
  // With changes, only what can be booked.
  planned: (query: JourneyQuery, signal?: AbortSignal) =>
    get('/journeys', { query: { ...query, only_available: 'true' }, signal }),
  lowestFares: (query: Query<'/lowest-fares'>, signal?: AbortSignal) =>
    get('/lowest-fares', { query, signal }).then(({ days }) => days),
  alerts: (query: Query<'/alerts'>, signal?: AbortSignal) =>
    get('/alerts', { query, signal }).then(({ alerts }) => alerts),
  departure: (id: string) => get('/departures/{id}', { path: { id } }),
  seats: (id: string, query: Query<'/departures/{id}/seats'>) =>
    get('/departures/{id}/seats', { path: { id }, query }),
  availabilityUrl: (id: string, query: Query<'/departures/{id}/availability'>) => url('/departures/{id}/availability', { path: { id }, query }),

  challenge: (kind: 'work' | 'picture') => post('/challenges', { body: { kind } }),
  register: (account: NewAccount, key: string) => post('/accounts', { body: account, key }),
  signIn: (credentials: NewSession) => post('/sessions', { body: credentials, anonymous: true }),
  beginProviderSignIn: () => post('/provider-sign-ins', { anonymous: true }),
  finishProviderSignIn: (back: ProviderReturn) => post('/provider-sign-ins/finish', { body: back, anonymous: true }),
  refreshSession: (refresh_token: string) => post('/sessions/refresh', { body: { refresh_token }, anonymous: true }),
  signOut: () => remove('/sessions'),
  permissions: () => get('/permissions'),

  sessions: () => get('/sessions').then(({ sessions }) => sessions),
  endSession: (id: string) => remove('/sessions/{id}', { path: { id } }),
  endOtherSessions: () => remove('/sessions/others'),
  me: () => get('/me'),
  setLanguage: (language: Me['language']) => patch('/me', { body: { language } }),
  changePassword: (old_password: string, password: string) => post('/me/password', { body: { old_password, password } }),
  askConfirmation: (wish: EmailWish) => post('/me/email', { body: wish }),
  confirmEmail: (proof: LetterProof) => post('/email-confirmations', { body: proof, anonymous: true }),
  askRecovery: (account: string) => post('/password-recoveries', { body: { account }, anonymous: true }),
  resetPassword: (proof: LetterProof, password: string) => post('/password-resets', { body: { ...proof, password }, anonymous: true }),
  factorSecret: () => get('/me/second-factor/secret'),
  enrolFactor: (enrolment: FactorEnrolment) =>
    post('/me/second-factor', { body: enrolment }).then(({ recovery_codes }) => recovery_codes),
  removeFactor: (password: string, code: string) => post('/me/second-factor/remove', { body: { password, code } }),

  // This device asks another one to sign it in.
  askDevice: () => post('/device-sign-ins', { anonymous: true }),
  deviceEventsUrl: (id: string) => url('/device-sign-ins/{id}/events', { path: { id } }),
  claimSession: (id: string, secret: string) =>
    post('/device-sign-ins/{id}/session', { path: { id }, body: { secret }, anonymous: true }),
  // Another device asks this one.
  askingDevice: (id: string, code?: string) => get('/device-sign-ins/{id}', { path: { id }, query: { code } }),
  answerDevice: (id: string, accept: boolean, number?: number) =>
    post('/device-sign-ins/{id}/answer', { path: { id }, body: { accept, number } }),

  quoteOrder: (order: NewOrder, signal?: AbortSignal) => post('/order-quotes', { body: order, signal }),
  createOrder: (order: NewOrder, key: string) => post('/orders', { body: order, key }),
  joinWaitlist: (waiting: NewWaiting, key: string) => post('/waitlist', { body: waiting, key }),
  addWatchJob: (job: NewWatchJob, key: string) => post('/watch-jobs', { body: job, key }),
  watchJobs: () => get('/watch-jobs').then(({ watch_jobs }) => watch_jobs),
  stopWatchJob: (id: string) => remove('/watch-jobs/{id}', { path: { id } }),
  trips: (when: 'upcoming' | 'past', limit: number, cursor?: string) =>
    get('/trips', { query: { when, limit, cursor } }),
  order: (id: string) => get('/orders/{id}', { path: { id } }),
  // With money that is there: the order is paid then.
  pay: (id: string, key: string, method: PaymentMethod = 'sandbox') => post('/orders/{id}/payments', { path: { id }, body: { method }, key }) as Promise<Order>,
  // With a provider: the buyer goes on there.
  beginPayment: (id: string, method: PaymentMethod, device: 'phone' | 'computer', key: string) =>
    post('/orders/{id}/payments', { path: { id }, body: { method, device }, key }) as Promise<Payment>,
  payment: (id: string) => get('/payments/{id}', { path: { id } }),
  cancel: (id: string, key: string) => post('/orders/{id}/cancel', { path: { id }, body: {}, key }),
  refundQuote: (id: string, ticketIds: string[]) =>
    post('/orders/{id}/refund-quotes', { path: { id }, body: { ticket_ids: ticketIds } }),
  refund: (id: string, ticketIds: string[], quote: string, key: string) =>
    post('/orders/{id}/refunds', { path: { id }, body: { ticket_ids: ticketIds, quote }, key }),
  changeQuote: (id: string, change: NewChange) => post('/orders/{id}/change-quotes', { path: { id }, body: change }),
  change: (id: string, change: NewChange, quote: string, key: string) =>
    post('/orders/{id}/changes', { path: { id }, body: { ...change, quote }, key }),
  // What a gate reads.
  ticketCode: (id: string, n: number) => getText('/orders/{id}/tickets/{n}/aztec.svg', { path: { id, n } }),
  orderFile: (id: string, file: OrderFile, lang?: string) => getBlob(`/orders/{id}/${file}`, { path: { id }, query: { lang } }),
  statement: (month?: string) => get('/statement', { query: { month } }),
  makeOutInvoice: (id: string, buyer: InvoiceBuyer) => put('/orders/{id}/invoice', { path: { id }, body: buyer }),
  invoices: (id: string) => get('/orders/{id}/invoice', { path: { id } }),

  notificationChannels: () => get('/me/notification-channels'),
  addNotificationChannel: (channel: NewNotificationChannel) => post('/me/notification-channels', { body: channel }),
  removeNotificationChannel: (id: string) => remove('/me/notification-channels/{id}', { path: { id } }),
  testNotificationChannel: (id: string) => post('/me/notification-channels/{id}/test', { path: { id } }),
  phone: () => get('/me/phone'),
  setPhone: (phone: string) => put('/me/phone', { body: { phone } }),
  erasePhone: () => remove('/me/phone'),
  personalData: () => getText('/me/data'),
  // Whom the account may choose for a journey.
  travellers: () => get('/me/travellers').then(({ travellers }) => travellers),
  addTraveller: (who: NewPassenger) => post('/me/travellers', { body: who }),
  removeTraveller: (id: string) => remove('/me/travellers/{id}', { path: { id } }),
  eraseAccount: (farewell: Farewell) => post('/me/erasure', { body: farewell }),
  // Sales with a waiting room; with a departure, only those that sell it.
  sales: (departure?: string) => get('/sales', { query: { departure_id: departure } }).then(({ sales }) => sales),
  enterSale: (id: string) => post('/sales/{id}/entries', { path: { id } }),
  saleEntry: (id: string) => get('/sales/{id}/entry', { path: { id } }),
  notices: (cursor?: number) => get('/notices', { query: { cursor, limit: 10 } }),
}


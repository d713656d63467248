// A test of the client's types. It never runs: vue-tsc fails if one of the mistakes compiles.
import { get, getBlob, getStream, post, remove, url } from './client'

export async function mistakes(root: '/agency' | '/admin/agency', signal: AbortSignal): Promise<void> {
  const path = { id: 'a' }
  const order = await post('/orders/{id}/cancel', { path, body: {}, key: 'k' })
  await get('/stations', { query: { q: order.order_id, limit: 8 } })
  await get(`${root}/funds`, { query: { limit: 1, kind: 'a' } })
  await post('/admin/catalog/drafts', { body: { name: 'a', comment: 'b' } })

  // @ts-expect-error path
  await get('/station')
  // @ts-expect-error method
  await remove('/stations')
  // @ts-expect-error path parameter
  await get('/orders/{id}', { path: { order: 'a' } })
  // @ts-expect-error missing path parameter
  await get('/orders/{id}')
  // @ts-expect-error optional query parameter
  await get('/stations', { query: { q: 'a', limt: 8 } })
  // @ts-expect-error query where there is none
  await get('/settings', { query: { q: 'a' } })
  // @ts-expect-error optional body field
  await post('/admin/catalog/drafts', { body: { name: 'a', coment: 'b' } })
  // @ts-expect-error missing body
  await post('/admin/catalog/drafts')
  // @ts-expect-error missing idempotency key
  await post('/orders/{id}/cancel', { path, body: {} })
  // @ts-expect-error response field
  void order.order_idd
  // @ts-expect-error path that is one of several
  await get(`${root}/fund`)
  // @ts-expect-error query parameter of several paths
  await get(`${root}/funds`, { query: { limit: 1, knd: 'a' } })
  // @ts-expect-error path of a file
  await getBlob('/orders/{id}/ticket.pdf', { path })
  // @ts-expect-error query parameter of a file
  await getBlob('/orders/{id}/tickets.pdf', { path, query: { lang: 'en', fromat: 'a' } })
  // @ts-expect-error path of a link
  url('/sales/{id}/records', { path })
  // @ts-expect-error path of a stream
  await getStream('/trip/events', signal)
}

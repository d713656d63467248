// A stand-in for an airline's reservation system. It has no protection against repeats: it logs every write it gets.
import { once } from 'node:events'
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import { json } from 'node:stream/consumers'

export const writes = ['book_pnr', 'cancel_passenger', 'cancel_pnr', 'issue_ticket', 'authorize_pnr']
export const farePerTicket = 1280.5

export class ReservationSystem {
  #bookings = new Map()

  constructor(logFile) {
    this.logFile = logFile
    writeFileSync(logFile, '')
  }

  // `at(step, taskId)` is awaited around each write, and ends the call by returning true.
  async open(at) {
    this.server = http.createServer(async (request, response) => {
      const { task, type, params } = await json(request)
      if (request.url === '/find') return response.end(JSON.stringify(this.writesOf(task)[0]?.result ?? null))
      if (writes.includes(type) && (await at('before the write', task))) return response.destroy()
      const result = this.#perform(type, params)
      if (writes.includes(type) && !result.rejected) {
        appendFileSync(this.logFile, `${JSON.stringify({ task, type, params, result })}\n`, { flag: 'as' })
        if (await at('after the write', task)) return response.destroy()
      }
      response.end(JSON.stringify(result))
    })
    await once(this.server.listen(0, '127.0.0.1'), 'listening')
    this.url = `http://127.0.0.1:${this.server.address().port}`
  }

  book({ segments, passengers, extra }) {
    const pnr = `H${String(this.#bookings.size).padStart(5, '0')}`
    this.#bookings.set(pnr, { pnr, segments, passengers, extra, fare: farePerTicket * passengers.length })
    return this.#bookings.get(pnr)
  }

  #perform(type, params) {
    if (type === 'query_av') return { flights: params.segments.map((segment) => ({ ...segment, seats: 9 })) }
    if (type === 'book_pnr') return this.book(params)
    const booking = this.#bookings.get(params.pnr)
    if (!booking) return { rejected: 'NO PNR' }
    if (type === 'cancel_passenger') booking.passengers = booking.passengers.filter(({ name }) => name !== params.passengers[0].name)
    if (type === 'issue_ticket') booking.tickets = booking.passengers.map((_, i) => `999-000000000${i}`)
    if (type === 'authorize_pnr') booking.authorized = params.office
    if (type === 'cancel_pnr') booking.cancelled = true
    return { ...booking, fare: farePerTicket * booking.passengers.length }
  }

  log() {
    return readFileSync(this.logFile, 'utf8').split('\n').filter(Boolean).map((line) => JSON.parse(line))
  }

  writesOf(task) {
    return this.log().filter((entry) => entry.task === task)
  }

  close() {
    this.server?.closeAllConnections()
    this.server?.close()
  }
}

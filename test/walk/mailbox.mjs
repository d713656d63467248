// The company's mail server, which keeps the emails of one run.
import { MailServer } from '../compat/lib/mail-server.mjs'
import { decode } from '../drill/guest-mail.mjs'

export class Mailbox extends MailServer {
  /** By address, oldest first: {number, subject, text, hasPdf}. */
  #emails = new Map()
  #decodedCount = 0

  constructor() {
    super(() => 250)
  }

  /** The values of the console's mail section. */
  get settings() {
    return { server: `smtp://127.0.0.1:${this.listener.address().port}`, from: 'tickets@example.org', without_tls: 'true' }
  }

  /** The `number` of the next email. */
  get count() {
    return this.#decodedCount + this.delivered.length
  }

  clear() {
    this.delivered = []
    this.attempts = []
    this.#emails.clear()
  }

  to(address) {
    for (const { to, text: message } of this.delivered.splice(0)) {
      const { subject, text, files } = decode(message)
      if (!this.#emails.has(to)) this.#emails.set(to, [])
      this.#emails.get(to).push({ number: this.#decodedCount++, subject, text, hasPdf: Object.keys(files).some((file) => file.endsWith('.pdf')) })
    }
    return this.#emails.get(address) ?? []
  }
}

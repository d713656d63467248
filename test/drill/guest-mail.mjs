// The tests' SMTP server, with the emails that it took decoded.
import { setTimeout as sleep } from 'node:timers/promises'
import { MailServer } from '../compat/lib/mail-server.mjs'

const plainText = (message) => Buffer.from(/text\/plain[^]*?\n\n([^]*?)\n--/.exec(message)[1], 'base64').toString()

export class Inbox extends MailServer {
  constructor() {
    super(() => 250)
  }

  // {text, link, token} of each email to the address, oldest first.
  emailsTo(address) {
    return this.delivered.filter(({ to }) => to === address).map((message) => {
      const text = plainText(message.text)
      const [link, token] = /\S+\/booking#token=(\S+)/.exec(text) ?? []
      return { text, link, token }
    })
  }

  // Waits for the address's n-th email, counted from 1.
  async email(address, n) {
    for (const until = Date.now() + 60_000; Date.now() < until; await sleep(50)) {
      const found = this.emailsTo(address)[n - 1]
      if (found) return found
    }
    throw new Error(`email ${n} to ${address} did not arrive`)
  }
}

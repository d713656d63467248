// The tests' SMTP server, with the emails that it took decoded.
import { setTimeout as sleep } from 'node:timers/promises'
import { MailServer } from '../compat/lib/mail-server.mjs'

export function decode(message) {
  const email = { files: {} }
  for (const [, type, headers, body] of message.matchAll(/^Content-Type: (?!multipart)([\w/]+)([^]*?)\n\n([^-]*)/gm)) {
    const [bytes, name] = [Buffer.from(body, 'base64'), /filename="(.*)"/.exec(headers)?.[1]]
    if (name) email.files[name] = bytes
    else email[type === 'text/html' ? 'html' : 'text'] = bytes.toString().replaceAll('\r\n', '\n')
  }
  const words = /^Subject:(.*(\n .*)*)/m.exec(message)[1].matchAll(/\?B\?(.*?)\?=/g)
  const [link, token] = /\S+\/booking#token=(\S+)/.exec(email.text) ?? []
  return { ...email, subject: [...words].map(([, word]) => Buffer.from(word, 'base64')).join(''), link, token }
}

export class Inbox extends MailServer {
  constructor() {
    super(() => 250)
  }

  // {subject, text, html, files, link, token} of each email to the address, oldest first.
  emailsTo(address) {
    return this.delivered.filter(({ to }) => to === address).map(({ text }) => decode(text))
  }

  // Waits for the address's n-th email, counted from 1.
  async email(address, n) {
    for (const until = Date.now() + 60_000; Date.now() < until; await sleep(50)) {
      const found = this.delivered.filter(({ to }) => to === address)[n - 1]
      if (found) return decode(found.text)
    }
    throw new Error(`email ${n} to ${address} did not arrive`)
  }
}

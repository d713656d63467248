// The emails that a server writes into a folder.
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { decode } from '../drill/guest-mail.mjs'

export class MailFolder {
  /** By address, oldest first: {subject, text, hasPdf}. */
  #emails = new Map()

  constructor(folder) {
    this.folder = folder
  }

  /** Empties the folder, of which the server keeps only the newest files. */
  collect() {
    for (const name of readdirSync(this.folder).filter((each) => each.endsWith('.eml')).sort()) {
      const message = readFileSync(join(this.folder, name), 'latin1').replaceAll('\r\n', '\n')
      rmSync(join(this.folder, name))
      const { subject, text, files } = decode(message)
      const [, user] = /^To: (.*)@/m.exec(message)
      this.#emails.set(user, [...this.to(user), { subject, text, hasPdf: Object.keys(files).some((file) => file.endsWith('.pdf')) }])
    }
  }

  to = (user) => this.#emails.get(user) ?? []
}

// What a child process writes to one of its standard streams, kept in a temporary file.
//
// A pipe is read by the event loop, so a log line can arrive after the response that it preceded. A file has the line at once.
import { randomUUID } from 'node:crypto'
import { closeSync, openSync, readSync, unlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { StringDecoder } from 'node:string_decoder'

const chunk = Buffer.alloc(1 << 16)

export class CapturedStream {
  #decoder = new StringDecoder()
  #bytesRead = 0
  #text = ''

  constructor() {
    const path = join(tmpdir(), `chepiao-output-${randomUUID()}`)
    /** For the `stdio` option of `spawn`. */
    this.fd = openSync(path, 'ax+')
    unlinkSync(path)
  }

  /** All that was written so far. */
  get text() {
    while (this.fd !== undefined) {
      const length = readSync(this.fd, chunk, 0, chunk.length, this.#bytesRead)
      if (length === 0) break
      this.#bytesRead += length
      this.#text += this.#decoder.write(chunk.subarray(0, length))
    }
    return this.#text
  }

  /** Call it when the process has ended. `text` stays. */
  close() {
    this.#text = this.text
    closeSync(this.fd)
    this.fd = undefined
  }
}

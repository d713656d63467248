// Runs the program on fresh copies of a release's folders, with the clock at the moment of the freeze.
import { Clock } from './clock.mjs'
import { HttpMock } from './http-mock.mjs'
import { MailServer } from './mail-server.mjs'
import { run } from './process.mjs'
import { Server } from './server.mjs'
import { Watch, writeWatchSettings } from './watch.mjs'

export class Fixture {
  constructor(release, scratch) {
    Object.assign(this, { release, scratch })
    this.manifest = release.readJson('manifest')
    this.clock = new Clock(this.manifest.frozen_at)
    this.started = []
  }

  unpack(name) {
    return this.release.unpack(name, this.scratch)
  }

  run(...args) {
    return run(this.clock, ...args)
  }

  async verify(data, ...flags) {
    return JSON.parse(await this.run('verify', '--data', data, '--json', '--checkpoint', this.manifest.checkpoint, ...flags))
  }

  // Without --callback-network the server refuses the loopback addresses that are stored for callbacks and push messages.
  // Most recorded sales were tests, and the recorded reports count them, as only a staging server now does.
  async serve(data = this.unpack('server'), flags = [], sandbox = 'staging') {
    this.mail = await new MailServer(() => 250).start()
    return this.start(new Server(this.clock, data, [...this.mail.flags(), '--sandbox', sandbox, ...flags]))
  }

  // The folder's settings are pointed at `server` and at a new receiver for its notifications.
  async watch(server, folder = this.unpack('watch')) {
    this.webhook = await new HttpMock(() => ({ status: 204 })).start()
    writeWatchSettings(folder, server, this.webhook.origin)
    return this.start(new Watch(this.clock, folder))
  }

  start(service) {
    this.started.push(service)
    return service.start()
  }

  async close() {
    await Promise.all(this.started.map((service) => service.stop('SIGKILL')))
  }
}

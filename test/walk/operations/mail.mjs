// The operation in which buyers read their emails, texts and notices in the shop.
import { misbelief, readCalls } from '../messages.mjs'
import { Timeout, until } from '../stage.mjs'

export const mail = {
  readMail: {
    weight: 0.5,
    plan: () => ({}),
    async run(world) {
      const open = new Set(world.open)
      const isUnread = (booking) => !booking.hasFailed && (open.has(booking) || booking.news.some(({ isRead }) => !isRead))
      let unread = [...world.bookings.values()].filter(isUnread)
      const misbeliefs = new Map()
      // Messages follow their step by a moment, so what is still wrong after the wait is the law's to report.
      await until('the messages', async () => {
        misbeliefs.clear()
        const calls = await readCalls(world)
        for (const booking of unread) misbeliefs.set(booking, await misbelief(world, booking, calls))
        unread = unread.filter((booking) => misbeliefs.get(booking))
        return unread.length === 0
      }).catch((error) => {
        if (!(error instanceof Timeout)) throw error
      })
      for (const { news } of world.bookings.values()) for (const each of news) each.isRead = true
      await world.readAll(unread)
      return { misbeliefs }
    },
  },
}

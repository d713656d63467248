// Every operation of the walk, by name.
//
// `plan(world, random)` returns the fields of a step, or nothing if there is nothing to do. The fields are all that
// `run(world, step, booking)` may depend on, so that a script can be replayed with steps left out. It returns an event for the
// laws, or nothing if what the step names does not exist.
import { accounting } from './accounting.mjs'
import { accounts } from './accounts.mjs'
import { afterSale } from './after-sale.mjs'
import { agents } from './agents.mjs'
import { buying } from './buying.mjs'
import { calendar } from './calendar.mjs'
import { catalog } from './catalog.mjs'
import { compensation } from './compensation.mjs'
import { corrections } from './corrections.mjs'
import { giftCards } from './gift-cards.mjs'
import { goodwill } from './goodwill.mjs'
import { latePayment } from './late-payment.mjs'
import { mail } from './mail.mjs'
import { movingIn } from './moving-in.mjs'
import { operator } from './operator.mjs'
import { parties } from './parties.mjs'
import { partyWatch } from './party-watch.mjs'
import { passes } from './passes.mjs'
import { reading } from './reading.mjs'
import { realtime } from './realtime.mjs'
import { recovery } from './recovery.mjs'
import { resellers } from './resellers.mjs'
import { school } from './school.mjs'
import { settingUp } from './setting-up.mjs'
import { testPayment } from './test-payment.mjs'
import { travel } from './travel.mjs'

export const operations = {
  ...buying, ...passes, ...afterSale, ...compensation, ...corrections, ...goodwill, ...mail, ...operator, ...catalog, ...reading, ...realtime, ...recovery,
  ...resellers, ...travel, ...agents, ...parties, ...partyWatch, ...accounting, ...school, ...movingIn, ...calendar, ...settingUp,
  ...accounts, ...giftCards, ...testPayment, ...latePayment,
}

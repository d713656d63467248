// Runs drills against the real program: `node test/drill/run.mjs [--short] [NAME...]`. Ends with one line.
import { parseArgs } from 'node:util'
import * as accidents from './accidents.mjs'
import * as activations from './activations.mjs'
import * as agency from './agency.mjs'
import * as agencyAir from './agency-air.mjs'
import * as agencyBilling from './agency-billing.mjs'
import * as agencyCurrency from './agency-currency.mjs'
import * as agencyChanges from './agency-changes.mjs'
import * as agencyDeaths from './agency-deaths.mjs'
import * as agencyFares from './agency-fares.mjs'
import * as agencyAlerts from './agency-alerts.mjs'
import * as agencyDisruptions from './agency-disruptions.mjs'
import * as agencyIntegration from './agency-integration.mjs'
import * as agencyPolls from './agency-polls.mjs'
import * as agencyPython from './agency-python.mjs'
import * as agencyRefunds from './agency-refunds.mjs'
import * as agencyTerminals from './agency-terminals.mjs'
import * as agencyTasks from './agency-tasks.mjs'
import * as agencyUsers from './agency-users.mjs'
import * as assistant from './assistant.mjs'
import * as badInput from './bad-input.mjs'
import * as alerts from './alerts.mjs'
import * as bidPrices from './bid-prices.mjs'
import * as billingAccounts from './billing-accounts.mjs'
import * as branchGuards from './branch-guards.mjs'
import * as books from './books.mjs'
import * as breakdown from './breakdown.mjs'
import * as canary from './canary.mjs'
import * as catalogDrafts from './catalog-drafts.mjs'
import * as catalogEditors from './catalog-editors.mjs'
import * as catalogVersions from './catalog-versions.mjs'
import * as channels from './channels.mjs'
import * as clock from './clock.mjs'
import * as counter from './counter.mjs'
import * as crowd from './crowd.mjs'
import * as currencies from './currencies.mjs'
import * as customers from './customers.mjs'
import * as firstRun from './first-run.mjs'
import * as defaultBackups from './default-backups.mjs'
import * as departures from './departures.mjs'
import * as dashboard from './dashboard.mjs'
import * as dialects from './dialects.mjs'
import * as disk from './disk.mjs'
import * as diskLoss from './disk-loss.mjs'
import * as fullDisk from './full-disk.mjs'
import * as durableRequests from './durable-requests.mjs'
import * as expiry from './expiry.mjs'
import * as failureDrill from './failures.mjs'
import * as editions from './editions.mjs'
import * as network from './network.mjs'
import * as feeds from './feeds.mjs'
import * as fileForms from './file-forms.mjs'
import * as goLive from './go-live.mjs'
import * as grpc from './grpc.mjs'
import * as emails from './emails.mjs'
import * as languages from './languages.mjs'
import * as groups from './groups.mjs'
import * as translations from './translations.mjs'
import * as coachDemo from './coach-demo.mjs'
import * as guestCheckout from './guest-checkout.mjs'
import * as history from './history.mjs'
import * as importMessages from './import-messages.mjs'
import * as invoices from './invoices.mjs'
import * as kafka from './kafka.mjs'
import * as keeping from './keeping.mjs'
import * as kill from './kill.mjs'
import * as lateRefunds from './late-refunds.mjs'
import * as longRun from './long-run.mjs'
import * as lowestFares from './lowest-fares.mjs'
import * as memoryLimits from './memory-limits.mjs'
import * as migrate from './migrate.mjs'
import * as newcomer from './newcomer.mjs'
import * as modes from './modes.mjs'
import * as importGuard from './import-guard.mjs'
import * as realtime from './realtime.mjs'
import * as offsiteFaults from './offsite-faults.mjs'
import * as operations from './operations.mjs'
import * as orderHistory from './order-history.mjs'
import * as orderSearch from './order-search.mjs'
import * as orders from './orders.mjs'
import * as overload from './overload.mjs'
import * as ownCountry from './own-country.mjs'
import * as ownership from './ownership.mjs'
import * as parties from './parties.mjs'
import * as personalFields from './personal-fields.mjs'
import * as phones from './phones.mjs'
import * as reach from './reach.mjs'
import * as pricing from './pricing.mjs'
import * as printing from './printing.mjs'
import * as products from './products.mjs'
import * as movingIn from './moving-in.mjs'
import * as promoCodes from './promo-codes.mjs'
import * as recordDay from './record-day.mjs'
import * as recordedTax from './recorded-tax.mjs'
import * as reports from './reports.mjs'
import * as resellers from './resellers.mjs'
import * as restore from './restore.mjs'
import * as restoreAccounts from './restore-accounts.mjs'
import * as saleStart from './sale-start.mjs'
import * as salesEnd from './sales-end.mjs'
import * as sandbox from './sandbox.mjs'
import * as services from './services.mjs'
import * as signIns from './sign-ins.mjs'
import * as startup from './startup.mjs'
import * as stores from './stores.mjs'
import * as telemetry from './telemetry.mjs'
import * as tickets from './tickets.mjs'
import * as trips from './trips.mjs'
import * as unreliableMail from './unreliable-mail.mjs'
import * as watchJobs from './watch-jobs.mjs'
import * as watchMatching from './watch-matching.mjs'
import * as watchNodes from './watch-nodes.mjs'
import * as wireForms from './wire-forms.mjs'
import * as wire12306 from './wire12306.mjs'
import * as wire12306Waiting from './wire12306-waiting.mjs'

const drills = { newcomer, 'coach-demo': coachDemo, migrate, sandbox, 'go-live': goLive, 'own-country': ownCountry, alerts, services, counter, crowd, feeds, editions, network, 'import-guard': importGuard, modes, realtime, kafka, keeping, restore, 'restore-accounts': restoreAccounts, 'default-backups': defaultBackups, 'catalog-versions': catalogVersions, 'catalog-drafts': catalogDrafts, 'catalog-editors': catalogEditors, stores, kill, disk, 'disk-loss': diskLoss, accidents, 'full-disk': fullDisk, clock, 'offsite-faults': offsiteFaults, 'durable-requests': durableRequests, emails, 'unreliable-mail': unreliableMail, languages, translations, expiry, 'bad-input': badInput, 'bid-prices': bidPrices, books, breakdown, 'late-refunds': lateRefunds, 'long-run': longRun, 'lowest-fares': lowestFares, startup, telemetry, tickets, trips, currencies, customers, 'first-run': firstRun, invoices, 'recorded-tax': recordedTax, canary, groups, parties, grpc, 'guest-checkout': guestCheckout, history, 'order-history': orderHistory, 'order-search': orderSearch, orders, operations, overload, activations, 'record-day': recordDay, reports, resellers, 'billing-accounts': billingAccounts, 'sale-start': saleStart, 'sales-end': salesEnd, 'sign-ins': signIns, 'watch-jobs': watchJobs, wire12306, assistant, 'wire12306-waiting': wire12306Waiting, 'wire-forms': wireForms, channels, agency, 'agency-air': agencyAir, 'agency-billing': agencyBilling, 'agency-currency': agencyCurrency, 'agency-deaths': agencyDeaths, 'agency-fares': agencyFares, 'agency-alerts': agencyAlerts, 'agency-disruptions': agencyDisruptions, 'agency-integration': agencyIntegration, 'agency-polls': agencyPolls, 'agency-python': agencyPython, 'agency-refunds': agencyRefunds, 'agency-changes': agencyChanges, 'agency-terminals': agencyTerminals, 'agency-tasks': agencyTasks, 'agency-users': agencyUsers, 'personal-fields': personalFields, phones, reach, pricing, printing, products, 'promo-codes': promoCodes, 'moving-in': movingIn, dashboard, departures, dialects, 'file-forms': fileForms, 'import-messages': importMessages, 'watch-matching': watchMatching, 'watch-nodes': watchNodes, ownership, 'branch-guards': branchGuards, failures: failureDrill, 'memory-limits': memoryLimits }
const { values: options, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    short: { type: 'boolean', default: false },
    postgres: { type: 'boolean' }, // read by postgres.mjs
    seed: { type: 'string' }, // for accidents
    // For record-day:
    tickets: { type: 'string' },
    national: { type: 'string' },
    'known-travellers': { type: 'boolean' },
  },
})

let passed = 0
let skipped = 0
const failures = []
for (const name of names.length ? names : Object.keys(drills).filter((each) => options.short || !drills[each].isLong)) {
  if (!drills[name]) {
    console.error(`no drill ${name}; there are ${Object.keys(drills).join(', ')}`)
    process.exit(2)
  }
  console.log(drills[name].title)
  const check = (what, holds, otherwise = '') => {
    const text = `${what}${holds || !otherwise ? '' : `\n         ${otherwise}`}`
    if (holds) ++passed
    else failures.push(`${name}: ${text}`)
    console.log(`  ${holds ? 'ok    ' : 'FAILED'} ${text}`)
  }
  const skip = (what, reason) => {
    ++skipped
    console.log(`  SKIPPED ${what}: ${reason}`)
  }
  const began = performance.now()
  try {
    await drills[name].drill(check, { ...options, skip })
  } catch (error) {
    check(`${name} ran to its end`, false, error.stack)
  }
  console.log(`    ${name} took ${((performance.now() - began) / 1000).toFixed(0)} s`)
}
// Once more, for who sees only the end.
for (const each of failures) console.log(`FAILED ${each.split('\n').slice(0, 10).join('\n')}`)
console.log(`${passed} passed, ${failures.length} failed${skipped ? `, ${skipped} skipped` : ''}`)
process.exit(failures.length === 0 ? 0 : 1)

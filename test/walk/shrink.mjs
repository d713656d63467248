// The shrinker: leaves out steps and their details for as long as the script fails in the same way.
import { optionalFields } from './carelessness.mjs'
import { scriptedSteps } from './plans.mjs'
import { walk } from './walk.mjs'

const settingOperations = [
  'connectMail', 'connectSms', 'connectTestKeys', 'goLive', 'verifyEmail', 'linkPhone', 'restart', 'weeksLater', 'nextMonth', 'closeMonths', 'editTax', 'import',
  'editTimes', 'editRate', 'editCutOff', 'pass', 'voucher', 'gift',
]

const runsOf = (step) => JSON.stringify(step).match(/\d+@\d+/g) ?? []

function* simpler(step) {
  for (const field of [...optionalFields, 'careless']) if (field in step) yield { ...step, [field]: undefined }
  if (step.party?.includes(',')) yield { ...step, party: step.party.replace(/,[^,]*$/, '') }
  if (step.party?.includes('.')) yield { ...step, party: step.party.replace(/\.\w+/g, '') }
}

export async function shrink(stage, failure, replaysMax) {
  let best = failure
  let replays = 0
  async function keepIfItFails(script) {
    if (++replays > replaysMax) return false
    const found = (await walk(stage, scriptedSteps(JSON.parse(JSON.stringify(script))), { keepGoing: true })).find(({ kind }) => kind === failure.kind)
    best = found ?? best
    return Boolean(found)
  }

  // Most failures need one booking only, or else what happened to its departures.
  const last = failure.script.at(-1)
  const bookingOf = (step) => step.booking ?? step.n
  const isOwn = (step) => step === last || bookingOf(step) === failure.booking || bookingOf(step) === last.booking
  const runs = new Set(failure.script.filter(isOwn).flatMap(runsOf))
  const isNear = (step) => runsOf(step).some((run) => runs.has(run))
  const isSetting = (step) => settingOperations.includes(step.op) || (step.run && isNear(step))
  const neighbours = new Set(failure.script.filter(isNear).map(bookingOf))
  for (const isKept of [() => false, isSetting, (step) => isSetting(step) || neighbours.has(bookingOf(step))]) {
    if (await keepIfItFails(failure.script.filter((step) => isOwn(step) || isKept(step)))) break
  }

  for (let size = Math.ceil(best.script.length / 2); size >= 1; size = size > 1 ? Math.ceil(size / 2) : 0) {
    for (let at = 0; at < best.script.length - 1;) {
      const { script } = best
      if (!(await keepIfItFails(script.filter((_, i) => i < at || i >= at + size || i === script.length - 1)))) at += size
    }
  }

  for (let at = 0; at < best.script.length; ++at) {
    for (const step of simpler(best.script[at])) {
      if (!(await keepIfItFails(best.script.map((each, i) => (i === at ? step : each))))) continue
      --at
      break
    }
  }
  return best
}

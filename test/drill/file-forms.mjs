// Every input format, saved again in each form that differs from the clean one in one way, gives the same result.
// The short form mixes the forms for zip archives, the station list and the server's files.
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, day } from './client.mjs'
import { filesIn, importFrom, isComplete, saveFiles, saveZip } from './imported.mjs'
import { gtfsFiles, nationalFiles, nationalFilesWithList, nativeFiles, Random, randomTimetable } from './random-timetable.mjs'
import { newFolder, removeFolder, Server, writeLine } from './server.mjs'
import { choices, clean, fits, time, whole } from './table-writer.mjs'
import { WireClient } from './wire-client.mjs'

export const title = 'file-forms: each input format in each form gives the same result'

const singleForms = Object.entries(choices).flatMap(([name, values]) =>
  values.slice(1).map((value) => ({ name: `${name} ${JSON.stringify(value)}`, dialect: { ...clean, [name]: value } })))

// Fewer forms that still have every choice: the n-th has the n-th value of each. A workbook has no
// encoding or separator, so it stays a form of its own.
const mixedForms = [
  singleForms[0],
  ...choices.encoding.slice(1).map((encoding, i) => {
    const mixed = Object.fromEntries(Object.entries(choices).map(([name, values]) => [name, values[(i + 1) % values.length]]))
    return { name: `mixed with ${encoding}`, dialect: { ...mixed, container: 'text' } }
  }),
]
const scriptFor = (dialect) => (fits(dialect, 'chinese') ? 'chinese' : 'latin')
const fingerprint = (entries) => entries.map(([name, content]) => `${name} ${content.toString('hex')}`).join()

function checkImports(check, folder, label, format, filesOf, save, forms) {
  const samples = Object.fromEntries(['chinese', 'latin'].map((script) => {
    const timetable = randomTimetable(new Random(label), script)
    const entries = filesIn(filesOf(timetable), () => clean)
    const importClean = () => importFrom(format, save(folder, entries))
    return [script, { timetable, entries, importClean, expected: importClean() }]
  }))
  const { chinese, latin } = samples
  check(`${label}: the clean files are imported whole`,
    isComplete(chinese.expected, chinese.timetable) && isComplete(latin.expected, latin.timetable) && chinese.expected.catalog !== latin.expected.catalog,
    chinese.expected.out + latin.expected.out)
  const wrong = forms.flatMap(({ name, dialect }) => {
    const { timetable, entries, expected, importClean } = samples[scriptFor(dialect)]
    const changed = filesIn(filesOf(timetable), () => dialect)
    if (fingerprint(changed) === fingerprint(entries)) return []
    const actual = importFrom(format, save(folder, changed))
    // A national catalog holds the day of its import, which may have changed since.
    const same = actual.catalog === expected.catalog || actual.catalog === importClean().catalog
    return same && isComplete(actual, timetable) ? [] : `${name}: exit ${actual.code}: ${actual.out}${actual.err}`
  })
  check(`${label}: every form gives the same catalog`, wrong.length === 0, wrong.join('\n'))
}

// What a server does with its side tables and settings files in a dialect.
async function served(folder, data, dialect) {
  const comment = scriptFor(dialect) === 'chinese' ? '# 由客运部门维护，请勿随意修改' : '# Geändert für den Südbahnhof'
  const entries = filesIn({
    'sale.csv': { header: ['station', 'time'], rows: [['S0', time(8 * 60)], ['S1', time(14 * 60 + 30)]] },
    'changes.csv': { header: ['from', 'to', 'minutes'], rows: [['S1', 'S1', whole(45)], ['S2', 'S2', '-']] },
    'serve.toml': [comment, 'presale-days = 21'],
    'quotas.toml': [comment, '[[plan]]', 'name = "long"', 'version = 1', '[[plan.protect]]', 'min_segments = 2', 'seats = 30'],
  }, () => dialect)
  const files = saveFiles(folder, entries)
  const [sale, changes, settings, quotas] = entries.map(([name]) => join(files, name))
  copyFileSync(quotas, join(data, 'quotas.toml'))
  const server = new Server(data, '--sale-times', sale, '--changes-table', changes, '--config', settings, '--wire12306', '127.0.0.1:0')
  try {
    await server.start()
  } catch (error) {
    return error.message
  }
  const client = new Client(server.port)
  try {
    const get = async (path) => (await client.call('GET', `/api/v1/${path}`)).body
    const presale = (await get('settings')).presale_days
    const connections = (await get(`journeys?from=S0&to=S2&date=${day(3)}&changes=1`)).journeys
    const direct = (await get(`journeys?from=S0&to=S1&date=${day(3)}`)).journeys
    const wire = new WireClient(Number(/12306\s+https:\/\/127\.0\.0\.1:(\d+)/.exec(server.output)[1]), join(data, 'wire12306.pem'))
    const saleTimes = (await wire.call('POST', '/otn/index12306/queryAllCacheSaleTime')).json.data
    return JSON.stringify([presale, connections[0].legs.map((leg) => leg.service), direct[0].classes[0].available, saleTimes.map((station) => station.sale_time)])
  } finally {
    client.close()
    await server.stop()
  }
}

async function checkServer(check, folder, forms) {
  const line = saveFiles(folder, [])
  writeLine(line, { seats: 100, stations: 3 })
  const trains = saveFiles(folder, Object.entries({
    'services.csv': 'key,numbers,kind,formation,days\nX1,X1,X,drill,daily\nX2,X2,X,drill,daily\nX3,X3,X,drill,daily\n',
    // X2 leaves 30 minutes after X1 arrives, and X3 after 60.
    'stops.csv': 'key,sequence,station,arrive,depart,km\nX1,1,S0,,8:00,0\nX1,2,S1,9:00,,50\nX2,1,S1,,9:30,0\nX2,2,S2,10:30,,50\nX3,1,S1,,10:00,0\nX3,2,S2,11:00,,50\n',
  }))
  for (const name of ['services.csv', 'stops.csv']) copyFileSync(join(trains, name), join(line, name))
  const { data } = importFrom('native', line)
  const expected = JSON.stringify([21, ['X1', 'X3'], 70, ['0800', '1430', '0000']])
  const wrong = []
  for (const { name, dialect } of [{ name: 'clean', dialect: clean }, ...forms]) {
    const actual = await served(folder, data, dialect)
    if (actual !== expected) wrong.push(`${name}: ${actual}`)
  }
  check('side tables and settings: every form gives the same server', wrong.length === 0, wrong.join('\n'))
}

export async function drill(check, { short }) {
  const forms = short ? mixedForms : singleForms
  const folder = newFolder('file-forms')
  try {
    checkImports(check, folder, 'native', 'native', nativeFiles, saveFiles, singleForms)
    checkImports(check, folder, 'GTFS folder', 'gtfs', gtfsFiles, saveFiles, singleForms)
    checkImports(check, folder, 'GTFS zip', 'gtfs', gtfsFiles, saveZip, forms)
    checkImports(check, folder, 'national tables', 'cn', nationalFiles, saveFiles, singleForms)
    checkImports(check, folder, 'national tables with the station list', 'cn', nationalFilesWithList, saveFiles, forms)
    await checkServer(check, folder, forms)
  } finally {
    removeFolder(folder)
  }
}

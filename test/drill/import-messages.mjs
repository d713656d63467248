// What `chepiao import` and `serve` say about native files that are ambiguous, misspelt or merely untidy.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { importFrom, saveFiles } from './imported.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'
import { encoded } from './table-writer.mjs'
import { workbook } from './zip-writer.mjs'

export const title = 'import-messages: an ambiguous file gets a message with file, line, cause and remedy'

const stopsWith = (middle) => `key,sequence,station,arrive,depart,km\nK1,1,NOR,,07:00,0\n${middle}\nK1,3,SUD,09:00,,160\nK2,1,SUD,,10:00,0\nK2,2,NOR,12:00,,160\n`
const faresWith = (...rows) => ['kind,from,to,class,amount', 'K,SUD,NOR,second,4200', ...rows, ''].join('\n')
const line = {
  'network.toml': 'name = "Valley line"\ncurrency = "CNY"\nzone = "Asia/Shanghai"\n',
  'stations.csv': 'code,name\nNOR,北门\nMID,中心广场\nSUD,南湖\n',
  'services.csv': 'key,numbers,kind,formation,days\nK1,K1,K,CRH2A,daily\nK2,K2,K,CRH2A,daily\n',
  'stops.csv': stopsWith('K1,2,MID,08:00,08:02,80'),
  'fares.csv': faresWith(),
}

// [files, services that remain, the finding or note]
const reported = {
  'a stop with too many fields': [{ 'stops.csv': stopsWith('K1,2,MID,08:00,08:02,1,080') }, 1, /services.csv:2: incomplete_service: K1: its stop at stops.csv:3/],
  'a stop without a key': [{ 'stops.csv': stopsWith(',2,MID,08:00,08:02,80') }, 1, /services.csv:2: incomplete_service/],
  'a stop with a mistyped key': [{ 'stops.csv': stopsWith('k1,2,MID,08:00,08:02,80') }, 1, /stops.csv:3: orphan_stop: .*did you mean "K1"/],
  'two stops with the same mistyped key': [{ 'stops.csv': stopsWith('k1,2,MID,08:00,08:02,80\nk1,3,NOR,08:30,08:32,90').replace('K1,3', 'K1,4') }, 1, /services.csv:2: incomplete_service/],
  'a station name for its code': [{ 'stops.csv': stopsWith('K1,2,中心广场,08:00,08:02,80') }, 1, /stops.csv:3: unknown_station: .*did you mean "MID"/],
  'a time without a colon': [{ 'stops.csv': stopsWith('K1,2,MID,0800,08:02,80') }, 1, /stops.csv:3: bad_time: .*arrive "0800"/],
  'a time that goes back': [{ 'stops.csv': stopsWith('K1,2,MID,06:00,08:02,80') }, 1, /time_goes_back: K1: the time at stops.csv:3/],
  'a comma that may mark thousands': [{ 'stops.csv': stopsWith('K1,2,MID,08:00,08:02,"1,080"') }, 1, /stops.csv:3: bad_distance: .*km "1,080"/],
  'a date in either order': [{ 'services.csv': line['services.csv'].replace('daily', 'daily -01/02/2031') }, 1, /services.csv:2: bad_days: .*01\/02\/2031/],
  'a misspelt formation': [{ 'services.csv': line['services.csv'].replace('CRH2A', 'crh2a') }, 1, /services.csv:2: unknown_formation: .*did you mean "CRH2A"/],
  'a misspelt column': [{ 'stations.csv': line['stations.csv'].replace('name', 'name,pinyn') }, 2, /stations.csv:1: unknown_column: .*did you mean "pinyin"/],
  'a misspelt file': [{ 'passenger.csv': 'type,percent\nchild,50\n' }, 2, /passenger.csv:0: unknown_file: .*passengers.csv/],
  'a misspelt class': [{ 'fares.csv': faresWith('K,NOR,SUD,Second,4200') }, 2, /fares.csv:3: unknown_class: .*did you mean "second"/],
  'a kind in the wrong case': [{ 'fares.csv': faresWith('k,NOR,SUD,second,4200') }, 2, /fares.csv:3: unknown_kind: .*did you mean "K"/],
  'an amount in yuan': [{ 'fares.csv': faresWith('K,NOR,SUD,second,42.00') }, 2, /fares.csv:3: bad_amount: .*write 4200/],
  'two prices for a journey': [{ 'fares.csv': faresWith('K,SUD,NOR,second,4300') }, 2, /fares.csv:3: duplicate_fare: line 2/],
  'a misspelt area': [{ 'areas.csv': 'station,area\nNOR,inner\n', 'area_fares.csv': 'from,amount\ninner,300\niner,200\n' }, 2, /area_fares.csv:3: unknown_area: .*did you mean "inner"/],
  'a seat that no vehicle has': [{ 'products.toml': '[[product]]\ncode = "chair"\nname_en = "Wheelchair"\nkind = "extra"\nseats = ["01A", "01 01A", "1Z"]\n' }, 2, /unknown_seat: .*1Z/],
  'a misspelt class in fares.toml': [{ 'fares.toml': '[[passenger_rule]]\ntype = "child"\nclasses = ["secnd"]\n' }, 2, /fares.toml:1: unknown_class: .*did you mean "second"/],
  'a misspelt key in formations.toml': [{ 'formations.toml': 'extends = "built-in"\n[[rule]]\nknid = "Z"\nformation = "25G"\n' }, 2, /formations.toml:3: unknown_key: .*did you mean "kind"/],
  'a class that replaces none': [{ 'formations.toml': 'extends = "built-in"\n[[class]]\ncode = "Second"\nzh = "二等"\nen = "Second"\n' }, 2, /formations.toml:2: unknown_class: .*did you mean "second"/],
  'a workbook beside its table': [{ 'stations.xlsx': '' }, 2, /stations.xlsx:0: unknown_file/],
  'a text that is named like a fare table': [{ 'rates.txt': 'Ask the office\n' }, 2, /missing_column: rates.txt/],
  'a passenger type that is no code': [{ 'passengers.csv': 'type,percent\nover 65,50\n' }, 2, /passengers.csv:2: unknown_passenger_type/],
  'an amount that spills into its parts': [{ 'bands.csv': 'class,km_from,km_to,amount,seat,fast\nfirst,1,999,55,300\nsecond,1,999,4000\n' }, 2, /bands.csv:2: bad_amount: amount is 55/],
  'too many days in ranges': [{ 'services.csv': line['services.csv'] + Array.from({ length: 210 }, (_, i) => `L${i},L${i},K,,+2026-01-01..2053-01-01\n`).join('') }, 2, /bad_days: .*2,000,000/],
  'a row of totals': [{ 'stops.csv': `${line['stops.csv']}Total,9,,,,400\n` }, 2, /stops.csv:7: orphan_stop/],
  'a misspelt station in rules.toml': [{ 'rules.toml': 'extends = "built-in"\n[[set]]\nid = 50\nname = "lake"\nvalid_from = 2031-01-01\nstations = ["Sud"]\n' }, 2, /rules.toml:6: unknown_station: .*did you mean "SUD"/],
}

// [files, error code, its detail]
const refused = {
  'a fare table without its amounts': [{ 'fares.csv': faresWith().replace('amount', 'amuont') }, 'missing_column', /fares.csv has no column amount.*amuont/],
  'a fare table with a misspelt column': [{ 'fares.csv': faresWith().replace('kind', 'kinds') }, 'bad_fares', /fares.csv:2: .*did you mean "kind"/],
  'a fare table without a usable row': [{ 'fares.csv': faresWith().replace('4200', '¥42') }, 'bad_fares', /fares.csv:2: bad_amount/],
  'a fare table in yuan': [{ 'fares.csv': faresWith('K,NOR,SUD,second,553.0', 'K,NOR,MID,second,54.5') }, 'bad_fares', /fares.csv:4: .*write 5450/],
  'a workbook in yuan': [{ 'rates.xlsx': workbook([['class', 'minor_per_1000_km', 'minimum'], ['second', { number: 440, format: 'cents' }, '0']]) }, 'bad_fares', /rates.xlsx:2: .*"440.00"/],
  'a condition under another name': [{ 'area_fares.csv': 'from,to_area,amount\n,inner,300\n' }, 'bad_fares', /area_fares.csv:2: .*to_area.*did you mean "to"/],
  'an unreadable file with the only prices': [{ 'fares.csv': '', 'rates.txt': 'Ask the office\n' }, 'missing_column', /rates.txt/],
  'a number in quotes in formations.toml': [{ 'formations.toml': 'extends = "built-in"\n[[class]]\ncode = "x"\nzh = "x"\nen = "x"\nstanding_percent = "10"\n' }, 'bad_formations', /line 6: standing_percent/],
  'a misspelt class in formations.toml': [{ 'formations.toml': 'extends = "built-in"\n[[coach]]\ntype = "T"\nblocks = [{ class = "frist", letters = "AB", rows = 1 }]\n' }, 'bad_formations', /line 4.*did you mean "first"/],
  'a misspelt key in network.toml': [{ 'network.toml': line['network.toml'].replace('currency', 'curency') }, 'bad_network', /line 2: .*did you mean "currency"/],
  'no usable service': [{ 'stops.csv': line['stops.csv'].replaceAll(':', 'h') }, 'nothing_usable', /stops.csv:2: bad_time: .*"07h00"/],
  'no stops': [{ 'stops.csv': 'key,sequence,station,arrive,depart\n' }, 'nothing_usable', /stops.csv has no rows/],
}

const repeatLast = (text) => `${text}${text.trimEnd().split('\n').pop()}\n`

function checkFindings(check, load) {
  for (const [what, [files, services, message]] of Object.entries(reported)) {
    const { report, out, err } = load(files)
    const found = [...(report.findings ?? []), ...(report.notes ?? [])].find((f) => message.test(`${f.file}:${f.line}: ${f.reason}: ${f.detail}`))
    check(`${what} is reported`, report.runs === services && Boolean(found?.remedy && found.remedy_zh && found.meaning && found.meaning_zh), out + err)
  }
  for (const [what, [files, code, detail]] of Object.entries(refused)) {
    const { report: { error }, code: exit, out, err } = load(files)
    check(`${what} stops the import`, exit === 3 && error.code === code && detail.test(error.detail) && err.includes(error.remedy_zh), out + err)
  }
}

function checkHarmless(check, load) {
  const { catalog } = load({})
  const untidy = load({
    'stations.csv': repeatLast(line['stations.csv']),
    'services.csv': repeatLast(line['services.csv']),
    'stops.csv': repeatLast(stopsWith('Ｋ１,2,ＭＩＤ,08:00,08:02,80').replace(',,07:00', ',--,07:00')),
    'fares.csv': faresWith('K,SUD,NOR,second,4200', 'K,NOR,MID,second,-'),
  })
  check('repeated rows and rows without a price are ignored', untidy.catalog === catalog && untidy.report.rejected === 0 && untidy.report.ignored === 5, untidy.out)
  const listed = readFileSync(join(untidy.data, 'import-report.csv'), 'utf8')
  check('and are listed in import-report.csv', listed.includes('"fares.csv",4,no_price'), listed)
  const named = (name) => load({ 'stations.csv': line['stations.csv'].replace('北门', name) }).catalog
  check('a name is the same with any spaces and accents', named('"Gru\u0308n\u00A0am\nSee"') === named('Grün am See') && named('Grün am See') !== catalog)
  const extras = load({
    'rates.csv': 'class,minor_per_1000_km,minimum\nhard_seat,9000,100\n',
    'bands.csv': 'class,km_from,km_to,amount,total_amount,seat_name,kinds\nfirst,1,999,5000,5000,Window,\n',
  })
  check('classes without trains and extra columns stop nothing', extras.report.ignored_reasons?.class_not_in_use === 1, extras.out)
  const formula = load({ 'stations.csv': `${line['stations.csv']}=1+1,\n` })
  check('the report holds no formula', readFileSync(join(formula.data, 'import-report.csv'), 'utf8').includes(',"\'=1+1'), formula.out)
  const banded = load({ 'fares.csv': '', 'bands.csv': 'class,km_from,km_to,amount\nsecond,1,200,900\n' })
  check('bands alone are not assumed fares', banded.report.fares_assumed === false, banded.out)
  check('an empty fare table gets a note', banded.report.notes?.[0]?.reason === 'empty_file', banded.out)
}

function checkEncodings(check, load, save) {
  const chinese = { 'stations.csv': encoded(line['stations.csv'], 'gb18030') }
  const detected = load(chinese)
  check('the detected encoding is reported', detected.report.encodings?.['stations.csv'] === 'GB18030' && detected.catalog === load({}).catalog, detected.out)
  const source = save(chinese)
  const text = run('import', 'native', source, '--data', `${source}-data`).out
  check('also as text', text.includes('Read as GB18030: stations.csv'), text)
  const polish = line['stations.csv'].replace('北门', 'Łeba').replace('中心广场', 'B').replace('南湖', 'C')
  const named = load({ 'stations.csv': Buffer.from(polish.replace('Ł', '\xA3'), 'latin1') }, '--encoding', 'windows-1250')
  check('--encoding overrides it', named.code === 0 && named.catalog === load({ 'stations.csv': polish }).catalog, named.out + named.err)
  const unknown = load({}, '--encoding', 'klingon')
  check('an unknown encoding is a usage error', unknown.code === 2 && unknown.err.includes('unknown encoding klingon'), unknown.err)
}

async function checkServer(check, load) {
  const { data } = load({ 'stations.csv': `${line['stations.csv']}ŁEB,Łeba\n` })
  writeFileSync(join(data, 'quotas.toml'), '[[plan]]\nname = "long"\nversion = 1\n[[plan.protect]]\nclass = "secnd"\nboards_at = ["Mid"]\nseats = 10\n')
  const times = `${data}-times.csv`
  writeFileSync(times, Buffer.from('station,time\n\xA3EB,8:00\n', 'latin1'))
  const server = new Server(data, '--sale-times', times, '--encoding', 'windows-1250')
  await server.start()
  await server.stop()
  check('serve takes --encoding for its side tables', /times.csv is read as windows-1250/i.test(server.output), server.output)
  check('serve warns of unknown codes in quotas.toml',
    /quotas.toml:5: .*did you mean "second"/.test(server.output) && /quotas.toml:6: .*did you mean "MID"/.test(server.output), server.output)
}

export async function drill(check) {
  const folder = newFolder('import-messages')
  const save = (files) => saveFiles(folder, Object.entries({ ...line, ...files }))
  const load = (files, ...options) => importFrom('native', save(files), ...options)
  try {
    checkFindings(check, load)
    checkHarmless(check, load)
    checkEncodings(check, load, save)
    await checkServer(check, load)
  } finally {
    removeFolder(folder)
  }
}

// The fixture's timetable and the settings files in its data folder.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stationCodes } from '../../drill/agency-office.mjs'
import { writeLine } from '../../drill/server.mjs'
import { run } from '../lib/process.mjs'

const quotas = `channels = ["web", "counter"]

[[plan]]
name = "counter-seats"
version = 1
number = "X4"

[[plan.protect]]
channels = ["counter"]
seats = 2
`

const invoices = `[seller]
name = "Example Rail Ltd"
tax_number = "91110000000000000X"
address = "1 Station Road"
country = "CN"
iban = "DE89370400440532013000"

[[tax]]
from = 2019-04-01
permille = 90

[[tax]]
from = 2019-04-01
permille = 130
products = ["bag"]

[[tax]]
from = 2019-04-01
permille = 70
country = "LA"

[[country]]
code = "LA"
stations = ["FFF"]

[[crossing]]
between = ["EEE", "FFF"]
km = { CN = 20, LA = 30 }
`

const passengers = `type,percent,name_en,age_min,proof_en
adult,100,,,
child,50,,,
senior,80,Senior,65,Proof of age
`

const products = `product = [
  { code = "flex", name_en = "Flex", default = true },
  { code = "saver", name_en = "Saver", percent = 70, capacity = 1, days_ahead_min = 3, numbers = ["X3"] },
  { code = "bicycle", kind = "extra", category = "bicycle", name_en = "Bicycle", amount = 900, capacity = 1 },
  { code = "bag", kind = "extra", category = "luggage", name_en = "Bag", amount = 500, per_ticket_max = 2 },
  { code = "two-rides", kind = "pass", name_en = "Two rides", amount = 30000, rides = 2, valid_days = 60, stations = ["AAA", "EEE"] },
  { code = "day-pass", kind = "pass", name_en = "Day pass", amount = 35000, valid_days = 1 },
  { code = "gift", kind = "gift_card", name_en = "Gift card", amount = 25000 },
]

[discounts]
return_percent = 10
group = [{ passengers_min = 6, percent = 25 }]
`

function addReturnService(feed) {
  appendFileSync(join(feed, 'services.csv'), 'R1,R1,X,drill,daily\n')
  appendFileSync(join(feed, 'stops.csv'), 'R1,1,EEE,,17:00:00,0\nR1,2,AAA,18:20:00,,200\n')
}

// X4 continues as X5 with its passengers on board, and the other trains connect to it under a transfer rule.
function addBranchLine(feed) {
  const rows = {
    'stations.csv': 'FFF,Station FFF,stationfff,s,',
    'services.csv': 'X5,X5,X,drill,daily',
    'stops.csv': 'X5,1,EEE,,14:00:00,0\nX5,2,FFF,14:30:00,,50',
    'transfer_trips.csv': 'id,key,trip\nin,X4,1\nout,X5,2',
    'transfer_rules.csv': 'from,to,seconds\nEEE,EEE,1200',
    'through_trains.csv': 'from_id,to_id\nin,out',
    'forecasts.csv': 'train,weekday,class,from,to,by_day\nX5,,second,EEE,FFF,4 2 1',
  }
  for (const [file, text] of Object.entries(rows)) appendFileSync(join(feed, file), `${text}\n`)
}

export async function importNetwork(clock, feed, data) {
  writeLine(feed, { seats: 10, rows: 2, services: 4, departs: '12:00:00', code: stationCodes, files: { 'passengers.csv': passengers, 'products.toml': products } })
  // A second formation to restock a departure with.
  appendFileSync(join(feed, 'formations.toml'), '[[formation]]\nname = "long"\ncoaches = ["D", "D"]\n')
  const services = join(feed, 'services.csv')
  writeFileSync(services, readFileSync(services, 'utf8').replace('X4,X4,X,drill', 'X4,X4,X,long'))
  addBranchLine(feed)
  addReturnService(feed)
  await run(clock, 'import', 'native', feed, '--data', data)
  writeFileSync(join(data, 'quotas.toml'), quotas)
  writeFileSync(join(data, 'invoices.toml'), invoices)
}

// A German company whose line runs from S0 to S4 through Austria (S3) into Slovakia (S4), with 50 km between stops.
import { departureOn, traveller } from './client.mjs'
import { CounterOffice } from './counter-fixture.mjs'
import { importLine } from './server.mjs'

const from = '2020-01-01'
export const taxSettings = {
  'seller-name': 'Grenzbus GmbH',
  'seller-tax-number': 'DE111111111',
  'seller-address': 'Bahnhofstraße 1, 94032 Passau',
  'seller-country': 'DE',
  'seller-iban': 'DE89 3704 0044 0532 0130 00',
  'seller-bic': 'COBADEFFXXX',
  'seller-bank': 'Commerzbank Köln',
  'tax-rates': [
    { from, permille: 190 },
    { from, permille: 70, up_to_km: 50 },
    { from, permille: 100, country: 'AT' },
    { from, permille: 100, country: 'SK', cross_border: true },
    { from, permille: 190, products: ['bicycle'] },
    { from, permille: 0, products: ['dog'] },
  ],
  'station-countries': [{ code: 'AT', stations: ['S3'] }, { code: 'SK', stations: ['S4'] }],
  'border-crossings': [{ between: ['S2', 'S3'], km: { AT: 40, DE: 10 } }],
}

const files = {
  'network.toml': 'name = "Grenzbus"\ncurrency = "EUR"\nzone = "Asia/Shanghai"\n',
  'fares.csv': 'kind,from,to,class,amount\n,S0,S1,second,995\n,S0,S2,second,2380\n,S2,S3,second,1500\n,S2,S4,second,3000\n',
  'products.toml': `product = [
  { code = "bicycle", kind = "extra", name_en = "Bicycle", amount = 595 },
  { code = "dog", kind = "extra", name_en = "Dog", amount = 300 },
  { code = "ten-trips", kind = "pass", name_en = "Ten-trip card", amount = 11900, rides = 10, valid_days = 180, refund_fee_percent = 10 },
  { code = "local", kind = "pass", name_en = "Local card", amount = 5350, valid_days = 30, stations = ["S0", "S1"] },
  { code = "commuter", kind = "pass", name_en = "Commuter card", amount = 10000, valid_days = 30, stations = ["S2", "S3"], refund_fee_percent = 10 },
]`,
  'rules.toml': `[[set]]
id = 1
name = "Ten percent"
valid_from = 2020-01-01
refund = { tiers = [{ at_least = "0h", percent = 10 }] }
change = { destination = "free", tiers = [{ at_least = "0h", percent = 10 }] }
`,
}

// Its buyer orders online and pays the owner in cash, so the sales are real and the buyer can read their XML.
export class BorderCompany extends CounterOffice {
  async open() {
    importLine(this.folder, { seats: 1000, departs: '10:00:00', files })
    await this.start()
    this.departure = (await departureOn(this.client, 'S0', 'S4', this.travelDay)).id
    this.owner = await this.person('owner', 'administrator')
    this.buyer = await this.person('buyer')
  }

  changeSettings(values) {
    return this.owner.call('PATCH', 'admin/catalog/settings', { values })
  }

  ride(origin, destination) {
    return { departure_id: this.departure, from: origin, to: destination, class: 'second' }
  }

  // Each passenger is a list of extras' codes.
  hold(origin, destination, ...passengers) {
    const named = (passengers.length ? passengers : [[]]).map((codes) => ({ ...traveller(++this.travellers), name: `Rider ${this.travellers}`, extras: codes.map((code) => ({ code })) }))
    return this.buyer.ok('POST', 'orders', { legs: [this.ride(origin, destination)], passengers: named })
  }

  async sell(...ride) {
    return this.owner.takeCash(await this.hold(...ride))
  }

  // Restarts the server at 20:00 on this day. Its sales are then for a departure five days later.
  async goToEveningOf(date) {
    await this.kill()
    this.clock.advance(Date.parse(`${date}T20:00:00+08:00`) - this.clock.now())
    await this.start()
    this.owner = await this.person('owner')
    this.buyer = await this.person('buyer')
    this.departure = (await departureOn(this.client, 'S0', 'S4', this.clock.date(5))).id
  }
}

// The clients that people have for 12306 wait for sold-out seats and look for journeys with a change, each in its dialect.
import { join } from 'node:path'
import { Client, day, departureOn, order } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'
import { WireClient } from './wire-client.mjs'

export const title = 'wire12306-waiting: existing clients wait for seats, and change trains'

const wirePort = (server) => Number(/12306\s+https:\/\/127\.0\.0\.1:(\d+)/.exec(server.output)[1])

async function signIn(port, certificate, username, options) {
  const wire = new WireClient(port, certificate, options)
  await wire.post('/otn/login/loginAysnSuggest', { 'loginUserDTO.user_name': username, 'userDTO.password': 'drill-password-1' })
  await wire.post('/otn/passengers/add', { passenger_name: '李四', passenger_id_type_code: 'B', passenger_id_no: `E5555${username.length}555`, passenger_type: '1' })
  const who = (await wire.post('/otn/confirmPassenger/getPassengerDTOs')).json.data.normal_passengers[0]
  return { wire, passengerInfo: `1#${who.passenger_name}#1#${who.passenger_id_no}#${who.allEncStr};` }
}

async function waitForSeats(check) {
  const folder = newFolder('wire12306-waiting')
  importLine(folder, { seats: 5, rows: 1 })
  const server = new Server(join(folder, 'data'), '--wire12306', '127.0.0.1:0', '--unpaid-orders-per-account', '9')
  await server.start()
  const certificate = join(folder, 'data', 'wire12306.pem')
  const phone = new Client(server.port)
  const owner = await phone.signIn('owner')
  const train = await departureOn(phone, 'S0', 'S4', day(5))
  const sold = []
  for (let n = 0; n < 5; n++) {
    const held = await phone.hold(owner, order(train.id, 'S0', 'S4', n))
    await phone.pay(owner, held.body.order_id)
    sold.push(held.body.order_id)
  }
  await phone.signIn('early')
  await phone.signIn('later')

  const early = await signIn(wirePort(server), certificate, 'early', { agent: 'Mozilla/5.0 Chrome/63.0.3239.132 Safari/537.36' })
  const row = (await early.wire.tickets(day(5), 'S0', 'S4')).rows[0]
  check('a row that is sold out may be waited for', row[11] === 'N' && row[30] === '无' && row[37] === '1' && row[0].length > 0, row.join('|'))
  const secretList = `${encodeURIComponent(row[0])}#O|`
  const face = (await early.wire.post('/otn/afterNate/chechFace', { secretList })).json.data
  const chance = (await early.wire.post('/otn/afterNate/getSuccessRate', { successSecret: `${row[0]}#O` })).json.data
  const chosen = (await early.wire.post('/otn/afterNate/submitOrderRequest', { secretList })).json.data
  const times = (await early.wire.get('/otn/afterNate/passengerInitApi')).json.data
  check('2019: a face, the chance, the choice and the times, in their types',
    face.face_flag === true && face.face_check_code === '0' && chance.flag[0].train_no === row[2] && /0个/.test(chance.flag[0].info) &&
    chosen.flag === true && times.jzdhDateE === day(5) && times.jzdhHourE === '17:52', JSON.stringify({ face, chance, chosen, times }))
  const confirm = () => early.wire.post('/otn/afterNate/confirmHB', {
    passengerInfo: early.passengerInfo, jzParam: `${times.jzdhDateE}#${times.jzdhHourE.replace(':', '#')}`, hbTrain: `${row[2]},O#`, lkParam: '',
  })
  const confirmed = await confirm()
  const queued = (await early.wire.get('/otn/afterNate/queryQueue')).json
  check('it waits', confirmed.json.data.flag === true && queued.status === true && queued.data.status === 1 && /^[0-9a-f]{32}$/.test(queued.data.reserve_no), confirmed.text)
  await confirm()
  const waiting = (await early.wire.post('/otn/afterNateOrder/queryUnHonourHOrder')).json.data.list
  check('confirmed twice it waits once, until the time that was chosen',
    waiting.length === 1 && waiting[0].reserve_no === queued.data.reserve_no && waiting[0].realize_limit_time === `${day(5)} 17:52` && waiting[0].status_code === 'INIT', JSON.stringify(waiting))
  check('the request names its passenger', waiting[0].passengers.map((who) => who.passenger_name).join() === '李四', JSON.stringify(waiting))

  const later = await signIn(wirePort(server), certificate, 'later')
  const other = (await later.wire.tickets(day(6), 'S0', 'S4')).rows[0]
  await later.wire.post('/otn/afterNate/submitOrderRequest', { secretList })
  const queue = (await later.wire.post('/otn/afterNate/getQueueNum')).json.data.queueNum
  const times2025 = (await later.wire.post('/otn/afterNate/passengerInitApi')).json.data
  check('2025: the queue and minutes to choose from', queue[0].station_train_code === row[3] && queue[0].seat_type_code === 'O' && times2025.jzdhDiffSelect.includes(120))
  const buyable = await later.wire.post('/otn/afterNate/confirmHB', {
    passengerInfo: later.passengerInfo, realize_limit_time_diff: '120', if_receive_wseat: 'N', plans: `${other[0]},O#`, add_train_flag: 'N',
  })
  check('what can be bought is not waited for', buyable.json.status === false && buyable.json.messages[0].length > 3, buyable.text)
  await later.wire.post('/otn/afterNate/submitOrderRequest', { secretList })
  const second = await later.wire.post('/otn/afterNate/confirmHB', { passengerInfo: later.passengerInfo, realize_limit_time_diff: '120', plans: '' })
  const reserve = (await later.wire.post('/otn/afterNateOrder/queryQueue')).json.data.reserve_no
  check('and waits, too', second.json.data.flag === true && reserve !== queued.data.reserve_no, second.text)

  const tokens = { early: await phone.signIn('early'), later: await phone.signIn('later') }
  await early.wire.post('/otn/afterNateOrder/continuePayNoCompleteMyOrder', { reserve_no: queued.data.reserve_no })
  const form = (await early.wire.post('/otn/afterNatePay/paycheck')).json.data.payForm
  check('a deposit is paid on the pages of the order', form.tranData === queued.data.reserve_no)
  await phone.pay(tokens.early, queued.data.reserve_no)
  await phone.pay(tokens.later, reserve)
  await phone.call('POST', `/api/v1/orders/${sold[0]}/refunds`, { token: owner, key: 'back', body: {} })
  const done = (await early.wire.post('/otn/afterNateOrder/queryProcessedHOrder')).json.data.list
  const left = (await later.wire.post('/otn/afterNateOrder/queryUnHonourHOrder')).json.data.list
  check('the seat that comes back is for who was first', done.length === 1 && done[0].status_code === 'TICKETED' && left.length === 1 && left[0].status_code === 'PAID', JSON.stringify({ done, left }))
  const may = (await later.wire.post('/otn/afterNateOrder/reserveReturnCheck', { sequence_no: reserve })).json.data
  const stopped = await later.wire.post('/otn/afterNateOrder/reserveReturn', { sequence_no: reserve })
  check('who waits may stop', may.flag === true && stopped.json.data.flag === true && (await later.wire.post('/otn/afterNateOrder/queryUnHonourHOrder')).json.data.list.length === 0, stopped.text)
  phone.close()
  await server.stop()
  removeFolder(folder)
}

async function changeTrains(check) {
  const folder = newFolder('wire12306-transfers')
  run('import', 'native', 'demo', '--data', folder)
  const server = new Server(folder, '--wire12306', '127.0.0.1:0')
  await server.start()
  const wire = new WireClient(wirePort(server), join(folder, 'wire12306.pem'))
  const page = await wire.get('/otn/lcQuery/init')
  const address = / var lc_search_url = '(.+?)'/.exec(page.text)[1]
  const ask = (from, to, by = '') => wire.get(address, {
    train_date: day(2), from_station_telecode: from, to_station_telecode: to, middle_station: by, result_index: '0', can_query: 'Y', isShowWZ: 'N', purpose_codes: '00', channel: 'E',
  })
  const found = (await ask('VNP', 'HGH')).json.data
  const first = found.middleList[0]
  check('journeys with a change', first.fullList.length === 2 && first.train_count === 2 && /^(\d+小时)?\d+分钟$/.test(first.all_lishi) && first.fullList[0].to_station_name === first.middle_station_name.split('-')[0] &&
    first.fullList.every((leg) => leg.yp_info.length % 10 === 0 && leg.dw_flag.split('#').length > 7 && leg.ze_num !== ''), JSON.stringify(first))
  const by = found.middleStationList[0].split('#')[0]
  const only = (await ask('VNP', 'HGH', by)).json.data.middleList
  check('by one station only', only.length > 0 && only.length <= found.middleList.length && only.every((j) => j.middle_station_code === by) && new Set(found.middleStationList).size === found.middleStationList.length)
  const none = (await ask('VNP', 'XXX')).json
  check('none: a text where the list would be', none.data === '' && none.status === false && none.errorMsg.length > 3)
  await server.stop()
  removeFolder(folder)
}

export async function drill(check) {
  await waitForSeats(check)
  await changeTrains(check)
}

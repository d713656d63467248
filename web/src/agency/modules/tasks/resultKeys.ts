// The names that terminals' programs give to the fields of a result.
const aliases = {
  pnr: 'pnrno pnrcode recordlocator locator 编码 记录编号',
  flight: 'flightno flightnumber flightnum flightcode fltno 航班 航班号',
  train: 'trainno trainnumber traincode 车次',
  flights: 'flightlist',
  airline: 'carrier airlinecode 航司 航空公司',
  aircraft: 'equipment planetype plane 机型',
  from: 'origin org dep departure depairport departureairport depcity depcode fromstation 出发 出发地',
  to: 'destination dest dst arr arrival arrairport arrivalairport arrcity arrcode tostation 到达 目的地',
  date: 'depdate departuredate flightdate 日期',
  departs: 'departsat depart deptime departtime departuretime starttime std 起飞 起飞时间 出发时间',
  arrives: 'arrivesat arrive arrtime arrivetime arrivaltime sta 到达时间',
  cabin: 'cabincode bookingclass rbd 舱位',
  class: 'seattype 席别',
  cabins: 'cabinlist classes avail',
  seats: 'free left available remaining seatcount seatsleft 余位',
  fare: 'price ticketprice 票价 价格',
  total: 'totalfare totalprice totalamount 合计',
  tax: 'taxes 税费',
  segments: 'segmentlist legs itinerary 航段',
  passengers: 'names pax paxlist passengerlist travellers travelers 旅客 乘机人',
  name: 'passenger passengername paxname fullname 姓名',
  type: 'passengertype paxtype ptc',
  idno: 'idnumber documentno foid 证件号',
  tickets: 'ticketlist ticketnos ticketnumbers',
  ticketno: 'ticket ticketnumber tktno tkt 票号',
  timelimit: 'expiresat tktl ticketingdeadline deadline 出票时限',
  status: 'state trainstatus 状态',
  message: 'msg',
  remark: 'remarks note 备注',
  screen: 'raw rawtext',
}
const canonical = new Map(Object.entries(aliases).flatMap(([key, others]) => others.split(' ').map((other) => [other, key] as const)))

// ticketNo, ticket_number and TKT-NO are all `ticketno`.
export function normalKey(key: string): string {
  const plain = key.toLowerCase().replace(/[\s_-]/g, '')
  return canonical.get(plain) ?? plain
}

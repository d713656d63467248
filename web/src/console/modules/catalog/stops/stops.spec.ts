import { describe, expect, it } from 'vitest'
import { parseKm, parseTime, timeText } from './cells'
import { pasteStops } from './paste'
import { blankRow, blankRows, readRows, rowsOf, stopsOf, type StopRow, type TextColumn } from './rows'
import { numberAfter, returnStops, shiftedStops } from './variants'

const lines = (rows: StopRow[]) => stopsOf(rows, (row) => row.station).map((stop) => [stop.station, stop.arrive, stop.depart, stop.distance_m].join('|'))
const paste = (text: string, rows = blankRows(5), row = 0, column: TextColumn = 'station') => pasteStops(rows, { row, column }, text)?.rows ?? []
const typed = (...times: string[]) => times.map((depart) => ({ ...blankRow(), station: 'A', depart }))

describe('a time', () => {
  it.each([
    ['8:05', '08:05'], ['08:05:00', '08:05'], ['8:05:30', '08:05:30'], ['０８：０５', '08:05'], ['0805', '08:05'], ['8h05', '08:05'], ['8时05分', '08:05'], ['8点', '08:00'],
    ['8:05 PM', '20:05'], ['12:10:00 AM', '00:10'], ['12:10 p.m.', '12:10'], ['下午3:05', '15:05'], ['26:40', '26:40'], ['02:40 +1', '26:40'], ['02:40(+2)', '50:40'],
    ['次日02:40', '26:40'], ['02:40（第2天）', '26:40'], ['1900/1/1 2:40', '26:40'],
  ])('%s is %s', (text, time) => expect(timeText(parseTime(text)?.seconds ?? -1)).toBe(time))

  it.each(['8.05', '8:5', '8:60', '0.3368', '8', '13:00 PM', '26:00 +1', 'soon'])('%s is none', (text) => expect(parseTime(text)).toBeUndefined())

  it('passes midnight, unless it looks like a typing error', () => {
    expect(lines(typed('23:50', '0:10', '11:00'))).toEqual(['A||23:50|', 'A||24:10|', 'A||35:00|'])
    expect(readRows(typed('09:00', '08:05'))[1]?.errors.depart).toEqual({ name: 'timeOrder', values: { time: '09:00' } })
    expect(lines(typed('09:00', '08:05 +1'))[1]).toBe('A||32:05|')
  })
})

it('reads kilometres, but does not guess at a thousands separator', () => {
  expect(['313', '12.5', '12,5', '1,318.5', '1.318,5', '１２公里', '1 318 km'].map(parseKm)).toEqual([313_000, 12_500, 12_500, 1_318_500, 1_318_500, 12_000, 1_318_000])
  expect(['1,318', '-4', 'far'].map(parseKm)).toEqual([undefined, undefined, undefined])
})

describe('a paste', () => {
  const wanted = ['Old Town||23:05|0', '中站|23:50|24:02|60500', 'Port|25:30||120000']

  it.each(Object.entries({
    'tabs and CRLF': 'Old Town\t\t23:05\t0\r\n中站\t23:50\t0:02\t60.5\r\nPort\t1:30\t\t120\r\n',
    'an English header in another order': 'Km\tDeparture time\tArrival\tStop name\n0\t23:05:00\t\tOld Town\n60.5\t00:02:00\t23:50:00\t中站\n120\t\t01:30:00\tPort',
    'a title, a Chinese header and empty rows': '\ufeff夜班车时刻表\t\t\n\n站序\t站名\t到站时间\t出发时间\t停留时间\t里程（公里）\n1\tOld Town\t----\t２３：０５\t----\t-\n\t\t\t\t\t\n2\t中站\u3000\t23:50\t00:02\t12分钟\t60.5\n3\tPort\t01:30\t终点站\t\t120\n',
    'quoted cells': '"Stop\nname"\tArr.\tDep.\tkm\n"Old\nTown"\t""\t"23:05"\t0\n中站\t23:50\t24:02\t"60,5"\nPort\t25:30\t\t120',
    'row numbers and waiting times': '1\tOld Town\t\t23:05\t0\t0\n2\t中站\t23:50\t0:02\t12\t60.5\n3\tPort\t1:30\t\t0\t120',
    'commas': 'station,arrive,depart,km\rOld Town,,23:05,0\r中站,23:50,0:02,60.5\rPort,1:30,,120',
    'semicolons': 'Old Town;;23:05;0\n中站;23:50;0:02;60,5\nPort;1:30;;120',
    'spaces': 'Old Town -- 23:05 0\n中站  23:50 00:02 60,5\nPort 01:30 -- 120',
  }))('may have %s', (_, text) => expect(lines(paste(text))).toEqual(wanted))

  it('may have one time for each stop', () => {
    expect(lines(paste('A\t8:00\t0\nB\t9:00\t313\nC\t10:00\t1318'))).toEqual(['A||08:00|0', 'B||09:00|313000', 'C|10:00||1318000'])
  })

  it('may forbid boarding', () => {
    expect(paste('车站\t时间\t上车\nA\t8:00\t是\nB\t9:00\t否').map(({ boards }) => boards)).toEqual([true, false])
  })

  it('of a block overwrites only its cells', () => {
    const rows = paste('A\t\t8:00\t0\nB\t9:00\t9:05\t10\nC\t10:00\t\t20')
    expect(lines(paste('9:10\t9:15\n10:10\t', rows, 1, 'arrive'))).toEqual(['A||08:00|0', 'B|09:10|09:15|10000', 'C|10:10||20000'])
    expect(lines(paste('X\nY\n', rows))).toEqual(['X||08:00|0', 'Y|09:00|09:05|10000', 'C|10:00||20000'])
  })

  it('keeps a wrong cell for correction', () => {
    const rows = paste('A\t\t8:00\nB\t9.00\t9:05\nC\t10:00\t')
    expect([rows[1]?.arrive, readRows(rows)[1]?.errors]).toEqual(['9.00', { arrive: { name: 'time' } }])
  })

  it('of one value is left to its cell', () => expect(pasteStops(blankRows(1), { row: 0, column: 'km' }, '12,5\r\n')).toBeUndefined())
})

describe('a stop list', () => {
  const stops = [
    { station: 'A', arrive: null, depart: '22:00', distance_m: 0, boards: true, alights: true },
    { station: 'B', arrive: '23:50', depart: '24:10:30', distance_m: 60_500, boards: false, alights: true },
    { station: 'C', arrive: '71:00', depart: null, distance_m: 200_000, boards: true, alights: true },
  ]

  it('survives the grid unchanged', () => expect(stopsOf(rowsOf(stops), (row) => row.station)).toEqual(stops))

  it('is shifted as a whole', () => {
    expect(shiftedStops(stops, '06:00').map(({ arrive, depart }) => [arrive, depart])).toEqual([[null, '06:00'], ['07:50', '08:10:30'], ['55:00', null]])
  })

  it('is mirrored for the return', () => {
    const back = returnStops(stops, '08:00')
    expect(back[1]).toEqual({ station: 'B', arrive: '54:49:30', depart: '55:10', distance_m: 139_500, boards: true, alights: false })
    expect(returnStops(back, '22:00')).toEqual(stops)
  })

  it('gets the next number', () => expect(['G09', '7a', 'Coast'].map((number) => numberAfter(number, 2))).toEqual(['G11', '9a', 'Coast-3']))
})

// Writes the timetable of the coach demo: real cities, and an invented company. `node demo/coach/make.mjs` makes
// stations.csv, services.csv and stops.csv beside this file.
import { writeFileSync } from 'node:fs'

const stations = [
  ['MUC', '慕尼黑', 'Munich', 'munihei', 'mnh', 'München', 48.14, 11.55],
  ['NUE', '纽伦堡', 'Nuremberg', 'niulunbao', 'nlb', 'Nürnberg', 49.45, 11.09],
  ['ING', '因戈尔施塔特', 'Ingolstadt', 'yingeershitate', 'ygestt', '', 48.77, 11.42],
  ['SZG', '萨尔茨堡', 'Salzburg', 'saercibao', 'secb', '', 47.81, 13.05],
  ['LNZ', '林茨', 'Linz', 'linci', 'lc', '', 48.29, 14.29],
  ['VIE', '维也纳', 'Vienna', 'weiyena', 'wyn', 'Wien', 48.19, 16.41],
  ['INN', '因斯布鲁克', 'Innsbruck', 'yinsibuluke', 'ysblk', '', 47.26, 11.4],
  ['BZO', '博尔扎诺', 'Bolzano', 'boerzhanuo', 'bezn', 'Bozen', 46.49, 11.35],
  ['VRN', '维罗纳', 'Verona', 'weiluona', 'wln', '', 45.43, 10.98],
  ['VIL', '菲拉赫', 'Villach', 'feilahe', 'flh', '', 46.62, 13.85],
  ['BLD', '布莱德', 'Bled', 'bulaide', 'bld', '', 46.37, 14.11],
  ['LJU', '卢布尔雅那', 'Ljubljana', 'lubueryana', 'lbeyn', '', 46.06, 14.51],
]

// The address and the directions of the busiest stops.
const boardingPoints = {
  MUC: ['Arnulfstraße 21', 'Central coach station, bay 4'],
  NUE: ['Käte-Strobel-Straße 4', 'Central coach station, bay 2'],
  VIE: ['Erdbergstraße 200A', 'Below the footbridge to the underground'],
}

// Each stop is [station, km]. Coaches leave both ends at the times given.
const lines = [
  { number: 100, stops: [['MUC', 0], ['SZG', 145], ['LNZ', 280], ['VIE', 465]], times: ['06:30', '09:30', '13:30', '17:30', '22:30'] },
  { number: 200, stops: [['MUC', 0], ['INN', 165], ['BZO', 285], ['VRN', 435]], times: ['07:00', '11:00', '16:00'] },
  { number: 300, stops: [['SZG', 0], ['VIL', 180], ['BLD', 230], ['LJU', 285]], times: ['06:45', '12:00', '16:15'] },
  { number: 400, stops: [['NUE', 0], ['ING', 95], ['MUC', 175]], times: ['06:30', '08:15', '13:15', '18:15', '21:00'] },
]
const kmPerHour = 78
const stopMinutes = 10

const clock = (minutes) => [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0')).join(':')
const reversed = (stops) => [...stops].reverse().map(([station, km]) => [station, stops.at(-1)[1] - km])

function callsOf(key, stops, time) {
  const [hours, minutes] = time.split(':').map(Number)
  return stops.map(([station, km], i) => {
    const leaves = hours * 60 + minutes + Math.round((km / kmPerHour) * 12) * 5 + i * stopMinutes
    return [key, i + 1, station, i > 0 ? clock(leaves - stopMinutes) : '', i < stops.length - 1 ? clock(leaves) : '', km]
  })
}

const runs = lines.flatMap(({ number, stops, times }) =>
  times.flatMap((time, i) => [stops, reversed(stops)].map((way, back) => ({ key: `L${number + 2 * i + 1 + back}`, way, time }))),
)
const write = (name, header, rows) => writeFileSync(new URL(name, import.meta.url), [header, ...rows].map((row) => `${row}\n`).join(''))

write('stations.csv', 'code,name,name_en,pinyin,initials,other_names,lat,lon,address,directions', stations.map((row) => [...row, ...(boardingPoints[row[0]] ?? ['', '']).map((text) => text && `"${text}"`)]))
write('services.csv', 'key,numbers,kind,formation,days', runs.map(({ key }) => [key, key, 'bus', 'coach49', 'daily']))
write('stops.csv', 'key,sequence,station,arrive,depart,km', runs.flatMap(({ key, way, time }) => callsOf(key, way, time)))

import type { EChartsCoreOption } from 'echarts/core'
import { clockText } from '../stops/cells'
import type { Diagram } from '../types'

export type Train = Diagram['trains'][number]

export interface DiagramView {
  trains: Train[]
  // The seconds of the day that are shown.
  window: [number, number]
  directionNames: Record<Train['direction'], string>
  // The key of a service that is drawn bolder.
  marked?: string
}

// The chart reads "{name|text}" in a label as a style.
const literal = (text: string) => text.replaceAll('{', '｛').replaceAll('}', '｝')
const minuteText = (seconds: number) => clockText(Math.round(seconds / 60) * 60).replace('00:00 +1', '24:00')

// Time runs to the right and distance downwards. Each train is a series, in the order of `trains`.
export function diagramOption({ stations }: Diagram, { trains, window: [start, end], directionNames, marked }: DiagramView): EChartsCoreOption {
  const byCode = new Map(stations.map((station) => [station.code, station]))
  const positions = stations.map(({ position }) => position)
  const isDense = trains.length > 60
  // Among many lines, numbers are legible only above the first station. The tooltip has the others.
  const isLabelled = (station: string) => !isDense || station === stations[0]?.code
  const zoom = { filterMode: 'none', minValueSpan: 600_000 }
  // Translucent, so that it suits both themes.
  const slider = { type: 'slider', showDataShadow: false, brushSelect: false, backgroundColor: 'transparent', fillerColor: '#7c878133', borderColor: '#7c878166' }
  return {
    legend: { data: Object.values(directionNames) },
    grid: { left: 8, right: 52, top: 52, bottom: 56 },
    tooltip: {
      trigger: 'item',
      formatter({ seriesIndex, dataIndex }: { seriesIndex: number; dataIndex: number }) {
        const train = trains[seriesIndex]
        const stop = train?.stops[Math.floor(dataIndex / 2)]
        return train && stop ? literal(`${train.train}\n${byCode.get(stop.station)?.name} ${stopText(stop)}`) : ''
      },
    },
    // A value axis would put its ticks at round numbers of seconds; a time axis puts them at whole hours.
    useUTC: true,
    xAxis: { type: 'time', min: start * 1000, max: end * 1000, splitLine: { show: true }, axisLabel: { formatter: (ms: number) => minuteText(ms / 1000) } },
    yAxis: {
      type: 'value',
      inverse: true,
      min: 0,
      max: Math.max(1, ...positions),
      axisTick: { customValues: positions },
      axisLabel: {
        customValues: positions,
        width: 110,
        overflow: 'truncate',
        formatter: (position: number) => literal(stations.find((station) => station.position === position)?.name ?? ''),
      },
    },
    dataZoom: [
      { ...slider, xAxisIndex: 0, ...zoom, bottom: 8, height: 22, labelFormatter: (ms: number) => minuteText(ms / 1000) },
      { type: 'inside', xAxisIndex: 0, ...zoom, zoomOnMouseWheel: 'ctrl', preventDefaultMouseMove: false },
      { ...slider, yAxisIndex: 0, filterMode: 'none', right: 4, width: 18, showDetail: false },
    ],
    series: trains.map(({ service, train, direction, stops }) => ({
      type: 'line',
      name: directionNames[direction],
      triggerLineEvent: true,
      symbol: 'circle',
      symbolSize: isDense ? 3 : 5,
      lineStyle: { width: service === marked ? 4 : isDense ? 1 : 1.5 },
      z: service === marked ? 4 : 2,
      emphasis: { lineStyle: { width: 4 } },
      labelLayout: { hideOverlap: true },
      data: stops.flatMap(({ station, arrive, depart }, index) =>
        [arrive, depart].map((time, side) => ({
          value: [time * 1000, byCode.get(station)?.position],
          ...(index === 0 && side === 1 && isLabelled(station) && { label: { show: true, color: 'inherit', position: direction === 'outbound' ? 'top' : [9, -14], formatter: () => literal(train) } }),
        })),
      ),
    })),
  }
}

export const stopText = ({ arrive, depart }: Train['stops'][number]) => (arrive === depart ? clockText(depart) : `${clockText(arrive)} – ${clockText(depart)}`)

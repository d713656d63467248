// Times before departure as the rules write them: "8d", "48h", "30min".

export type LeadUnit = 'd' | 'h' | 'min'

const minutesIn = { d: 24 * 60, h: 60, min: 1 }

export function parseLead(text: string | undefined): { count: number; unit: LeadUnit } | undefined {
  const [, count, unit] = /^(\d+)(d|h|min)$/.exec(text ?? '') ?? []
  return count ? { count: Number(count), unit: unit as LeadUnit } : undefined
}

export function leadMinutes(text: string | undefined): number {
  const lead = parseLead(text)
  return lead ? lead.count * minutesIn[lead.unit] : 0
}

export const longestFirst = <Tier extends { at_least?: string }>(tiers: Tier[]) => [...tiers].sort((a, b) => leadMinutes(b.at_least) - leadMinutes(a.at_least))

import type { components } from '@/api/schema'

type Schemas = components['schemas']
type ItemOf<List> = NonNullable<List> extends (infer Item)[] ? Item : never

export type Block = ItemOf<Schemas['DraftCoachLayout']['blocks']>
export type Rounding = Schemas['Rounding']
export type Period = ItemOf<Schemas['DraftFestival']['periods']>
export type FareRules = Schemas['DraftFareRules']
export type Multiplier = ItemOf<FareRules['multiplier']>
export type PassengerRule = ItemOf<FareRules['passenger_rule']>
export type RuleSet = Schemas['DraftRuleSet']
export type RefundRules = NonNullable<RuleSet['refund']>
export type ChangeRules = NonNullable<RuleSet['change']>
export type RefundTier = ItemOf<RefundRules['tiers']>
export type QuotaPlan = ItemOf<Schemas['DraftQuotas']['plan']>
export type Protection = ItemOf<QuotaPlan['protect']>
export type Product = Schemas['DraftProduct']
export type ProductKind = NonNullable<Product['kind']>
export type FareMatrix = Schemas['FareMatrix']
export type PriceTest = Schemas['PriceTest']
export type PriceTestResult = Schemas['PriceTestResult']
export type PriceStep = Schemas['PriceStep']

export const passengerTypes = ['adult', 'child', 'student', 'disabled'] as const
export const productKinds = ['fare', 'extra', 'pass', 'gift_card'] as const
export const extraCategories = ['other', 'luggage', 'bicycle', 'pet', 'wheelchair', 'seat_choice'] as const
export const berthLevels = ['lower', 'middle', 'upper'] as const
export const fareParts = ['seat', 'fast', 'air_conditioning', 'sleeper', 'fees'] as const

export const zh = {
  adultCount: '{count} 位成人',
  adultFare: '须购买成人票',
  adults: '成人',
  age: '儿童 {n} 的年龄',
  ageMissing: '请选择年龄',
  childCount: '{count} 位儿童',
  children: '儿童',
  infantCount: '{count} 位婴幼儿',
  infants: '婴幼儿',
  rules: '年龄以最后一程的乘车日为准。未满 {child} 周岁可购儿童票；每位成人可免费携带一名未满 {lap} 周岁、不占座的婴幼儿。',
  select: '请选择',
  total: '共 {price}',
}

export const en: typeof zh = {
  adultCount: '1 adult | {count} adults',
  adultFare: 'Pays the adult fare',
  adults: 'Adults',
  age: 'Age of child {n}',
  ageMissing: 'Select an age',
  childCount: '1 child | {count} children',
  children: 'Children',
  infantCount: '1 infant | {count} infants',
  infants: 'Lap infants',
  rules: 'Use ages on the last day of travel. Children under {child} pay the child fare. Each adult can take one infant under {lap} on their lap for free.',
  select: 'Select',
  total: 'Total {price}',
}

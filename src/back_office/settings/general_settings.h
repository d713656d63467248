#pragma once

#include <array>
#include <string_view>

#include "planning/catalog_versions/selling_setting_table.h"

// The settings that are not selling settings.

namespace chepiao {

inline constexpr auto kOperatorGroup = std::string_view{"operator"};
inline constexpr auto kInvoiceGroup = std::string_view{"invoices"};

struct general_setting {
  std::string_view name;
  std::string_view group;
  std::string_view type;
  setting_text title;
  setting_text help;
};

inline constexpr auto kGeneralSettings = std::to_array<general_setting>({
    {"name",
     kOperatorGroup,
     "text",
     {"Operator name", "运营商名称"},
     {"Shown in the shop and on tickets.", "显示在售票网站和车票上。"}},
    {"url",
     kOperatorGroup,
     "url",
     {"Website", "网站"},
     {"Named in the published GTFS feed.", "写入对外发布的 GTFS 数据。"}},
    {"country",
     kOperatorGroup,
     "country",
     {"Country", "国家或地区"},
     {"Phone numbers without a country code, invoice addresses and the shop's languages default to "
      "it.",
      "未加国家代码的电话号码、发票地址和售票网站的语言均以此为默认值。"}},
    {"currency",
     kOperatorGroup,
     "currency",
     {"Currency", "货币"},
     {"It cannot change while tickets, deposits or balances exist. Fares are not converted.",
      "存在车票、预付款或余额时不能更改。更改货币不会换算票价。"}},
    {"zone",
     kOperatorGroup,
     "zone",
     {"Time zone", "时区"},
     {"The zone of timetables, selling days and accounts. Services keep their local times, so a "
      "change moves their departures.",
      "时刻表、售票日和账务所用的时区。班次的当地时刻保持不变，因此更改时区会改变实际发车时间。"}},
    {"seller-name",
     kInvoiceGroup,
     "text",
     {"Seller", "销售方名称"},
     {"The legal name on invoices. If empty, the operator name is used.",
      "发票上的法定名称，留空则使用运营商名称。"}},
    {"seller-tax-number",
     kInvoiceGroup,
     "text",
     {"Tax number", "纳税人识别号"},
     {"XML invoices with tax need it to conform to EN 16931.",
      "含税的 XML 发票须填写此项才符合 EN 16931。"}},
    {"seller-address",
     kInvoiceGroup,
     "text",
     {"Address", "销售方地址"},
     {"Printed on invoices.", "打印在发票上。"}},
    {"seller-country",
     kInvoiceGroup,
     "country",
     {"Seller's country", "销售方国家或地区"},
     {"Where the seller is registered.", "销售方的注册地。"}},
    {"tax-rates",
     kInvoiceGroup,
     "tax_rates",
     {"Tax rates", "税率"},
     {"Fares include tax. Each rate applies from its date until the next one.",
      "票价为含税价。每档税率自其起始日期起适用，直至下一档。"}},
});

}  // namespace chepiao

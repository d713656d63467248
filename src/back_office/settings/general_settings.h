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
      "未加国家代码的电话号码、收据地址和售票网站的语言均以此为默认值。"}},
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
      "收据上的法定名称，留空则使用运营商名称。"}},
    {"seller-tax-number",
     kInvoiceGroup,
     "text",
     {"Tax number", "纳税人识别号"},
     {"XML invoices with tax need it to conform to EN 16931.",
      "含税的 XML 单据须填写此项才符合 EN 16931。"}},
    {"seller-address",
     kInvoiceGroup,
     "text",
     {"Address", "销售方地址"},
     {"Printed on invoices.", "打印在收据上。"}},
    {"seller-country",
     kInvoiceGroup,
     "country",
     {"Country", "国家或地区"},
     {"Where the seller is registered.", "销售方的注册地。"}},
    {"seller-iban",
     kInvoiceGroup,
     "text",
     {"IBAN or account number", "银行账号或 IBAN"},
     {"Printed on invoices that are still to be paid.", "打印在尚未付款的账单上。"}},
    {"seller-bic",
     kInvoiceGroup,
     "text",
     {"BIC", "银行识别码（BIC）"},
     {"The bank's SWIFT code, for payments from abroad.", "开户银行的 SWIFT 代码，用于境外汇款。"}},
    {"seller-bank",
     kInvoiceGroup,
     "text",
     {"Bank", "开户银行"},
     {"Printed beside the account.", "与银行账号一同打印。"}},
    {"tax-rates",
     kInvoiceGroup,
     "tax_rates",
     {"Tax rates", "税率"},
     {"Fares include tax. A sale is recorded with the rates of its day, so a change affects only "
      "later sales. A rate for a product comes first, then one for rides across a border, then the "
      "one for the shortest distance.",
      "票价为含税价。每笔销售按当天的税率记录，修改只影响此后的销售。指定产品的税率优先，"
      "其次是跨境行程的税率，再次是里程上限最小的税率。"}},
    {"station-countries",
     kInvoiceGroup,
     "station_countries",
     {"Stations abroad", "境外车站"},
     {"A ride across a border is taxed in each country, by distance. Other stations are in the "
      "seller's country.",
      "跨境行程按里程在各国分别计税。未列出的车站视为位于销售方所在的国家或地区。"}},
    {"border-crossings",
     kInvoiceGroup,
     "border_crossings",
     {"Border crossings", "跨境区间"},
     {"How the distance between two consecutive stops divides among countries, in both directions. "
      "Without an entry, the border is half way.",
      "相邻两个停靠站之间的里程在各国的分配，双向适用。未设置时，边境按中点计算。"}},
});

}  // namespace chepiao

#include "back_office/data_import/import_columns.h"

#include <algorithm>
#include <utility>

namespace chepiao::data_import {
namespace {

constexpr auto kRequired = true;

constexpr auto kName = column{
    "name", "Fahrgast|Reisender|Inhaber|Kunde|旅客姓名|乘客姓名|乘车人|旅客|乘客|持有人|姓名",
    kRequired};
constexpr auto kPrice =
    column{"price", "Fahrpreis|Preis|Betrag|实付金额|票价|价格|金额", kRequired};
constexpr auto kEmail = column{"email", "E-Mail-Adresse|Mail|电子邮箱|电子邮件|邮箱"};
constexpr auto kPhone =
    column{"phone", "Mobil|Handy|Telefonnummer|Telefon|Tel.|手机号码|手机号|手机|联系电话|电话"};
constexpr auto kLanguage = column{"language", "Sprache|语言"};
constexpr auto kPassengerType = column{"passenger_type", "Fahrgastart|Fahrgasttyp|旅客类型|票种"};
constexpr auto kDocumentType = column{"document_type", "Ausweisart|证件类型"};
constexpr auto kDocumentNumber = column{"document_number", "Ausweisnummer|证件号码|证件号"};

constexpr auto kBookingColumns = std::to_array<column>(
    {{"reference",
      "Buchungsnummer|Buchungsnr.|Buchungsnr|Buchungscode|Buchung|Referenz|预订号|订单号|订单编号",
      kRequired},
     {"date", "Reisedatum|Fahrtdatum|Abfahrtsdatum|Datum|乘车日期|出发日期|发车日期|日期",
      kRequired},
     {"time", "Abfahrtszeit|Abfahrt|Uhrzeit|Zeit|发车时间|出发时间|时间"},
     {"service", "Fahrtnummer|Zugnummer|Fahrt|Linie|班次号|班次|车次"},
     {"from", "Von|Einstieg|Abfahrtsort|Start|出发站|上车站|发站|起点", kRequired},
     {"to", "Nach|Ausstieg|Zielort|Ziel|到达站|下车站|到站|终点", kRequired},
     kName,
     kPrice,
     {"seat", "Sitzplatz|Platznummer|Platz|Sitz|座位号|座位|座号"},
     {"coach", "Wagen|车厢号|车厢"},
     {"class", "Klasse|席别"},
     {"fare", "Tarif|票价类型"},
     kEmail,
     kPhone,
     kLanguage,
     kPassengerType,
     kDocumentType,
     kDocumentNumber});

constexpr auto kPassColumns = std::to_array<column>(
    {{"reference", "Kartennummer|Kartennr.|Buchungsnummer|Referenz|Nummer|卡号|预订号|订单号",
      kRequired},
     {"product", "Produkt|Kartenart|Karte|产品|通票", kRequired},
     kName,
     kPrice,
     {"first_day", "Gültig ab|Gültig von|Erster Tag|Beginn|生效日期|开始日期", kRequired},
     {"last_day", "Gültig bis|Letzter Tag|Ende|有效期至|截止日期|结束日期"},
     {"rides_left", "Restfahrten|Verbleibende Fahrten|Fahrten übrig|剩余次数"},
     kEmail,
     kPhone,
     kLanguage,
     kPassengerType,
     kDocumentType,
     kDocumentNumber});

constexpr auto kCustomerColumns = std::to_array<column>(
    {{kEmail.name, kEmail.aliases, kRequired}, {kName.name, kName.aliases}, kPhone, kLanguage});

constexpr auto kVoucherColumns = std::to_array<column>(
    {{"code", "Gutscheincode|Gutscheinnummer|Gutschein|券码|代金券码|卡号", kRequired},
     {"balance", "Restguthaben|Restwert|Restbetrag|Guthaben|Saldo|剩余金额|余额", kRequired}});

}  // namespace

std::vector<std::string_view> headings_of(column const& of) {
  auto out = std::vector{of.name};
  for (auto rest = of.aliases; !rest.empty();) {
    out.push_back(rest.substr(0, rest.find('|')));
    rest.remove_prefix(std::min(rest.size(), out.back().size() + 1));
  }
  return out;
}

std::span<column const> columns_of(import_kind kind) {
  switch (kind) {
    case import_kind::bookings:
      return kBookingColumns;
    case import_kind::passes:
      return kPassColumns;
    case import_kind::customers:
      return kCustomerColumns;
    case import_kind::vouchers:
      return kVoucherColumns;
  }
  std::unreachable();
}

}  // namespace chepiao::data_import

#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/instant.h"

namespace chepiao {

// A seat on one train as European railways write it into barcodes: the part that we need of UIC's
// "flexible content barcode", version 3.0.5 (IRS 90918-9, uicRailTicketData). Empty texts are left
// out. Texts called code, number or reference are ASCII.
struct rail_ticket {
  enum class traveller_kind : std::uint8_t { adult, senior, child, youth };
  enum class travel_class : std::uint8_t {
    other,
    first,
    second,
    tourist,
    comfort,
    premium,
    business
  };

  struct traveller {
    std::string first_name = {};
    std::string last_name = {};
    std::optional<traveller_kind> kind = {};
  };
  // As the issuer numbers it, or by the number that UIC gave.
  struct station {
    std::int32_t uic_number = 0;
    std::string code = {};
    std::string name = {};
  };
  // What is looked at on board.
  struct control {
    bool identity_card = false;
    bool online = false;
    bool reduction = false;
  };

  std::int32_t issuer = 9999;  // company code (RICS), 1..32000
  instant issued_at{};         // years 2016 to 2269
  bool specimen = true;        // issued by somebody whom other railways do not know
  std::string currency = "EUR";
  std::int32_t currency_digits = 2;  // 1..3, of the price
  std::string reference = {};        // of the order
  std::optional<traveller> who = {};

  std::string train = {};
  std::int32_t departs_after_days = 0;  // since issued_at, by calendar: -1..500
  std::int32_t departs_minute = 0;      // of the day, local
  std::int32_t arrives_after_days = 0;  // since departure: -1..20
  std::optional<std::int32_t> arrives_minute = {};
  std::optional<std::int32_t> quarters_to_utc = {};  // local + that = UTC: -60..60
  station from = {};
  station to = {};
  travel_class in = travel_class::second;
  std::string coach = {};
  std::string place = {};
  std::string place_note = {};
  std::optional<std::int64_t> price = {};

  std::optional<control> checks = {};
};

// The bytes that stand in the barcode. The same ticket gives the same bytes.
std::vector<std::byte> to_fcb3(rail_ticket const&);

}  // namespace chepiao

#pragma once

#include "retail/documents/paper_ticket.h"
#include "retail/documents/ticket_claims.h"
#include "retail/documents/ticket_seal.h"

namespace chepiao::test {

inline ticket_claims some_claims() {
  return {.ticket = {.order = {0x0194F7A1C5D27000ULL, 0x83B65A1F0C9E4D27ULL}, .index = 1},
          .departure = {service_id{1042}, service_day{20'779}},
          .departs_at = instant{std::chrono::minutes{29'921'760}},
          .service = "G1",
          .from = "VNP",
          .to = "AOH",
          .place_class = "second",
          .coach = "05",
          .label = "12F",
          .passenger = 2};
}

inline ticket_seal some_seal() {
  auto seed = digest256{};
  seed.fill(std::byte{7});
  return ticket_seal{seed};
}

inline paper_order some_order(std::size_t tickets) {
  auto out = paper_order{
      .number = "0194f7a1c5d2700083b65a1f0c9e4d27", .operator_name = "示范铁路", .tickets = {}};
  for (auto i = std::size_t{0}; i < tickets; ++i) {
    out.tickets.push_back({.number = out.number + "-" + std::to_string(i + 1),
                           .service = "G1",
                           .from = "北京南",
                           .to = "上海虹桥",
                           .date = "2026-11-23",
                           .departs = "07:00",
                           .arrives = "11:29",
                           .place_class = "二等座",
                           .place = "05 12" + std::string{"ABCDF"[i % 5]},
                           .passenger = i == 0 ? "王小明" : "María Núñez",
                           .document = "1101***********002X",
                           .price = "¥553.00",
                           .barcode = some_seal().seal(some_claims()),
                           .departs_at = instant{std::chrono::minutes{29'921'760}},
                           .arrives_at = instant{std::chrono::minutes{29'922'029}}});
  }
  return out;
}

}  // namespace chepiao::test

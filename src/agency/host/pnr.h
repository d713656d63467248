#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "agency/dispatch/ids.h"
#include "identity/accounts/identity.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/command/command.h"

namespace chepiao::host {

struct person {
  std::string name;  // as it was typed: "张三", "ZHANG/SAN"
  passenger_type type{};
  bool on_lap = false;
  std::optional<document_type> document{};
  std::string document_number = {};
  passenger_id id{};  // in the order; 0 until it is booked
  // What is asked for. It is not stored, because the tickets have it.
  std::string chosen_type = {};  // a code, which replaces `type`
  std::vector<extra_request> extras = {};
  friend bool operator==(person const&, person const&) = default;
};

struct service_note {
  std::string text;         // "CTCT13800000000"
  std::uint8_t person = 0;  // from 1; 0: all
  friend bool operator==(service_note const&, service_note const&) = default;
};

// What a booking says that the core has no place for. Most of it is about people.
struct pnr_text {
  std::vector<person> people;
  std::vector<std::string> contacts;
  std::vector<service_note> notes;
  std::vector<std::string> remarks;
  std::vector<agency::office_no> authorised;  // offices that may read it
  std::string fare;                           // as it was chosen: "FCNY1106.00"
  friend bool operator==(pnr_text const&, pnr_text const&) = default;
};
constexpr auto kPeopleMax = std::size_t{16};
constexpr auto kElementsMax = std::size_t{40};  // of each kind
constexpr auto kElementBytesMax = std::size_t{256};

// A passenger name record: an office's name for some or all passengers of a booking. Their trains,
// tickets and state are the booking's: see pnr_booking.h.
struct pnr {
  std::int64_t number = 0;
  agency::office_no office;
  account_id account{};  // as which the office bought it
  order_id order;  // the booking's first
  std::int64_t series = 0;  // under which its tickets are numbered: its own number, or that of the
                            // PNR that it was split from
  std::int64_t version = 1;
  instant made_at{};
  service_day last_day{};  // of travel, as last seen
  pnr_text text;
  account_id made_by{};  // the person or terminal that typed it; 0: an earlier release did not say
};

// The same for some of its people only; notes about others go.
pnr_text text_of_some(pnr_text const&, std::set<std::size_t> const& people);

std::vector<std::byte> bytes_of(pnr_text const&);
// Throws corrupt_bytes.
pnr_text text_of_bytes(std::span<std::byte const>);

}  // namespace chepiao::host

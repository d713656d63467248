#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/language.h"
#include "retail/documents/included_taxes.h"

namespace chepiao {

using paper_language = language;

// A ticket as it is printed: texts in the reader's language.
struct paper_ticket {
  std::string number;   // of the ticket
  std::string service;  // "G1"
  std::string from;
  std::string to;
  // The stations' names in the other language, local or English. Empty where they are the same.
  std::string from_other = {};
  std::string to_other = {};
  std::string date;  // of getting on
  std::string departs;
  std::string arrives;
  std::string place_class;
  std::string place;  // "Coach 05, seat 12F", or that one stands
  std::string passenger;
  std::string passenger_kind = {};  // "Child"
  std::string document;             // masked
  std::string price;
  std::string barcode;  // what it says
  // For calendars; with any delay.
  instant departs_at{};
  instant arrives_at{};
  std::vector<std::string> changes = {};  // since the sale, a sentence each; at most three
  bool is_test = false;                   // no money was paid for it
  // The fare or pass, and the extras and discounts that the price includes, with their amounts.
  std::vector<std::string> details = {};
  std::string proof = {};    // a sentence on what the passenger's type must carry
  std::string summary = {};  // the type, fare and extras; empty for a ticket without an offer
  std::vector<printed_tax> taxes = {};  // that the price includes
  std::string boarding_point = {};      // its address and directions, for calendars
  std::string map_url = {};
};

// A pass or a voucher as it is printed.
struct paper_card {
  std::string title;                                           // "Pass"
  std::string name;                                            // of the product
  std::vector<std::pair<std::string, std::string>> rows = {};  // labels and values
  std::string barcode = {};                                    // of a pass
  std::string code = {};                                       // of a voucher
  std::string note = {};                                       // how it is used
  bool is_test = false;
};

struct paper_order {
  std::string number;
  std::string operator_name;
  std::vector<paper_ticket> tickets;    // those that can be used
  std::string reference = {};           // the booking's
  std::optional<paper_card> card = {};  // printed after the tickets
};

}  // namespace chepiao

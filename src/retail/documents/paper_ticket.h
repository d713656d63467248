#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/instant.h"

namespace chepiao {

enum class paper_language : std::uint8_t { zh, en };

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
  std::string document;  // masked
  std::string price;
  std::string barcode;  // what it says
  // For calendars; with any delay.
  instant departs_at{};
  instant arrives_at{};
  std::vector<std::string> changes = {};  // since the sale, a sentence each; at most three
  bool is_test = false;                   // no money was paid for it
};

struct paper_order {
  std::string number;
  std::string operator_name;
  std::vector<paper_ticket> tickets;  // those that can be used
  std::string reference = {};         // the booking's
};

}  // namespace chepiao

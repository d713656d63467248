#pragma once

#include <string>
#include <vector>

#include "retail/documents/paper_ticket.h"

namespace chepiao {

// One journey of a party as it is printed.
struct paper_journey {
  struct passenger {
    std::string name;
    std::string kind;   // the type, fare and extras
    std::string seats;  // of all legs
  };
  std::vector<paper_ticket> legs;  // one ticket of each, for its service, stops and times
  std::vector<passenger> passengers;
  std::vector<std::string> notes;  // the price, taxes and conditions, a line each
};

// An A4 page for each journey, with the barcode. The tickets of `heading` are not used. Throws
// std::runtime_error.
std::string boarding_pass_pdf(paper_order const& heading,
                              std::vector<paper_journey> const&,
                              std::string const& barcode,
                              paper_language);

}  // namespace chepiao

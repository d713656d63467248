#pragma once

#include <string>

#include "retail/documents/paper_ticket.h"

namespace chepiao {

class page_pen;

// The fixed words on a ticket.
struct ticket_labels {
  std::string title;
  std::string order;
  std::string reference;
  std::string ticket;
  std::string passenger;
  std::string place;
  std::string price;
  std::string note;
  std::string test;
};
ticket_labels ticket_labels_in(paper_language);

// The tickets as an A4 PDF, each with its barcode as squares that print sharply. No text is cut: a
// ticket with long names grows, so a page holds up to three. Throws std::runtime_error.
std::string pdf_of(paper_order const&, paper_language);

// The pages of pdf_of(), for a document that goes on after them. Returns the y below the last
// ticket.
double draw_tickets(page_pen&, paper_order const&, paper_language);
// An Aztec code of this side length, as squares that print sharply.
void draw_barcode(page_pen&, double x, double y, double side, std::string const& says);

}  // namespace chepiao

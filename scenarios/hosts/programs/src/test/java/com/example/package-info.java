/** Ordinary programs, written without a simulator in mind. */
package com.example;
